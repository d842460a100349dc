// CVE-2026-111497: in an unpatched Node, decoding Brotli data can run code that the data's author chose.

const firstPatched: Readonly<Record<number, string>> = { 22: '22.23.4', 24: '24.22.1' };

/** The other lines before 26 had reached their end of life, and have no patch. */
export function decodesBrotliSafely(nodeVersion: string): boolean {
  const major = Number.parseInt(nodeVersion, 10);
  const patched = firstPatched[major];
  return patched ? nodeVersion.localeCompare(patched, 'en', { numeric: true }) >= 0 : major >= 26;
}
