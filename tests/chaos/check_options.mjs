// Refuses wrong options of tests/chaos/run before it spends minutes on a build.
import { readOptions } from './lib/options.mjs';

readOptions();
