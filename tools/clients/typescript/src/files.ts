// Reads and writes files. Node.js's modules are loaded only when they are used, and not by an
// import, so that the package can be bundled for browsers.

function fileSystem() {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs/promises');
  if (!fs) throw new Error('files need Node.js');
  return fs;
}

const hasCode = (error: unknown, code: string) =>
  error instanceof Error && 'code' in error && error.code === code;

export const readText = (file: string) => fileSystem().readFile(file, 'utf8');

/** Returns true if other users can access a file. On Windows the mode does not tell. */
export const isShared = async (file: string) =>
  ((await fileSystem().stat(file)).mode & 0o077) !== 0 && process.platform !== 'win32';

/** Returns the text of a file, or null if it does not exist. */
export const readTextOrNull = (file: string) =>
  readText(file).catch((error: unknown) => {
    if (hasCode(error, 'ENOENT')) return null;
    throw error;
  });

/** Creates a file that only its owner may read, and its directory. Fails if the file exists. */
export async function writeNew(file: string, text: string) {
  const fs = fileSystem();
  const directory = process.getBuiltinModule('node:path').dirname(file);
  await fs.mkdir(directory, { recursive: true, mode: 0o700 });
  const made = await fs.open(file, 'wx', 0o600);
  try {
    await made.writeFile(text);
    await made.sync();
  } catch (error) {
    await fs.rm(file);
    throw error;
  } finally {
    await made.close();
  }
  if (process.platform === 'win32') return; // Windows cannot fsync a directory
  const parent = await fs.open(directory);
  await parent.sync().finally(() => parent.close());
}
