// The names in a zip of attachments. Applicants chose them, and the archive is opened on Windows, macOS or Linux.

/** In UTF-8. A folder and a file together stay well under Windows' limit for a path. */
const nameBytesMax = 90;

/** What a zip without the 64-bit extension holds, less room for its headers. */
export const archiveLimits = { bytes: 4_000_000_000n, files: 65_000 } as const;

function withinBytes(text: string, most: number): string {
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(most)).read);
}

function safeName(name: string): string {
  const plain = name
    .normalize('NFC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .replace(/[\\/:*?"<>|\p{Cc}]/gu, '_');
  const short = withinBytes(plain, nameBytesMax).replace(/^[. ]+|[. ]+$/g, '');
  return /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)|^$/i.test(short) ? `_${short}` : short;
}

/** Gives each name of one folder a safe form that no earlier one has, whatever the case. A file keeps its extension. */
export function uniqueNames(of: 'files' | 'folders'): (name: string) => string {
  const taken = new Set<string>();
  const counts = new Map<string, number>();
  return (name) => {
    const extension = (of === 'files' && /\.[a-z\d]{1,8}$/i.exec(name)?.[0]) || '';
    const stem = safeName(name.slice(0, name.length - extension.length));
    const first = `${stem}${extension}`;
    let [free, count] = [first, counts.get(first.toLowerCase()) ?? 1];
    while (taken.has(free.toLowerCase())) {
      count += 1;
      free = `${stem} (${count})${extension}`;
    }
    counts.set(first.toLowerCase(), count);
    taken.add(free.toLowerCase());
    return free;
  };
}
