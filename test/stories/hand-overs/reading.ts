// What a reader receives, as text.
import { unzipSync } from 'fflate';
import { canReadPdf, pdfText } from '../../harness/pdf-text.ts';
import type { Visitor } from '../../harness/visitor.ts';

/** Null for a PDF on a machine without pdftotext. The story is then counted as skipped. */
export type Received = string | null;

export function inBothLanguages(...paths: readonly string[]): string[] {
  return paths.flatMap((path) => [path, `/en${path}`]);
}

/** With the addresses of their links to other sites. */
export async function readPages(reader: Visitor, paths: readonly string[]): Promise<string> {
  const texts: string[] = [];
  for (const path of paths) {
    const page = (await reader.get(path)).withStatus(200);
    const links = page.root.querySelectorAll('main a[href^="https:"]');
    texts.push(page.content, ...links.map((link) => link.getAttribute('href') ?? ''));
  }
  return texts.join('\n');
}

export async function readPdfs(reader: Visitor, paths: readonly string[]): Promise<Received> {
  if (!canReadPdf()) return null;
  const texts: string[] = [];
  for (const path of paths) texts.push(pdfText(await reader.download(path)));
  return texts.join('\n');
}

/** A PDF that Totem rendered is read as text. The others, like the stories' sample uploads, are read as they are. */
function entryText(name: string, bytes: Uint8Array): string {
  if (!/\.(pdf|json|csv|txt)$/.test(name)) return '';
  const raw = new TextDecoder().decode(bytes);
  return name.endsWith('.pdf') && raw.includes('FlateDecode') ? pdfText(bytes) : raw;
}

export async function readZips(reader: Visitor, paths: readonly string[]): Promise<Received> {
  if (!canReadPdf()) return null;
  const texts: string[] = [];
  for (const path of paths)
    for (const [name, bytes] of Object.entries(unzipSync(await reader.download(path))))
      texts.push(name, entryText(name, bytes));
  return texts.join('\n');
}
