// Texts as one ZIP archive, without compression.

const CRC_OF_BYTE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});
const crc32 = (/** @type {Uint8Array} */ bytes) => ~bytes.reduce((crc, byte) => CRC_OF_BYTE[(crc ^ byte) & 0xff] ^ (crc >>> 8), ~0) >>> 0;

/** Numbers of two and of four bytes, the lowest byte first. */
const short = (/** @type {number} */ value) => [value & 0xff, (value >>> 8) & 0xff];
const long = (/** @type {number} */ value) => [...short(value), ...short(value >>> 16)];

const FILE_HEADER = 0x04034b50, DIRECTORY_ENTRY = 0x02014b50, END_OF_DIRECTORY = 0x06054b50;
const VERSION = 20, MADE_ON_UNIX = 0x0300, NAMES_IN_UTF8 = 0x0800, STORED = 0, READABLE_FILE = 0o100644 << 16;
/** 1 January 1980, the first day that the format has. */
const MIDNIGHT = 0, DATE = 0x21;

/** @param {{ path: string, content: string }[]} files */
export function zip(files) {
  const encoder = new TextEncoder(), parts = [], directory = [];
  let offset = 0;
  for (const { path, content } of files) {
    const name = encoder.encode(path), data = encoder.encode(content);
    const about = [[VERSION, NAMES_IN_UTF8, STORED, MIDNIGHT, DATE].map(short), [crc32(data), data.length, data.length].map(long), short(name.length), short(0)].flat(2);
    const header = Uint8Array.from([...long(FILE_HEADER), ...about, ...name]);
    // No comment, the first disk, and no internal attributes.
    directory.push(...long(DIRECTORY_ENTRY), ...short(MADE_ON_UNIX | VERSION), ...about, ...[0, 0, 0].flatMap(short), ...long(READABLE_FILE), ...long(offset), ...name);
    parts.push(header, data);
    offset += header.length + data.length;
  }
  const end = [...long(END_OF_DIRECTORY), ...[0, 0, files.length, files.length].flatMap(short), ...long(directory.length), ...long(offset), ...short(0)];
  return new Blob([...parts, Uint8Array.from(directory), Uint8Array.from(end)], { type: "application/zip" });
}
