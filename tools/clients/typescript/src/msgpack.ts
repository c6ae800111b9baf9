// The MessagePack library. The web pages import it from here, so that they bundle only one copy.
export { decode, encode } from '@msgpack/msgpack';
