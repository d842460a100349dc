import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { unzipSync } from 'fflate';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { xlsxOfSheets, xlsxStream } from '../formats/xlsx.ts';
import { renderDocx } from '../pdf/docx.ts';
import { type ZipEntry, zipStream } from './zip-stream.ts';

const large = randomBytes(400_000);
const expected = {
  'dossier/œuvre é.txt': Buffer.from('Élan'),
  'vide.txt': Buffer.alloc(0),
  'entier.bin': large,
  'morceaux.bin': large,
  'perdu.pdf.MISSING': Buffer.alloc(0),
};

async function* entries(): AsyncGenerator<ZipEntry> {
  yield { path: ['dossier', 'œuvre é.txt'], content: 'Élan' };
  yield { path: ['vide.txt'], content: '' };
  yield { path: ['entier.bin'], content: large };
  // Around the sizes of a deflate window and of a deflate block.
  const cuts = [0, 1, 1, 32_769, 98_304, 163_839, 300_000, large.length];
  const pieces = cuts.slice(1).map((end, index) => large.subarray(cuts[index], end));
  const content = new ReadableStream<Uint8Array>({
    start(controller) {
      for (const piece of pieces) controller.enqueue(piece);
      controller.close();
    },
  });
  yield { path: ['morceaux.bin'], content };
  yield { path: ['perdu.pdf'], content: null };
}

async function bytesOf(content: ReadableStream<Uint8Array> | Uint8Array): Promise<Buffer> {
  return Buffer.from(await new Response(content as ReadableStream<Uint8Array>).arrayBuffer());
}

/** One file of each writer. */
async function archives(t: TestContext): Promise<Record<string, Buffer>> {
  const [columns, rows] = [[{ head: 'Nom', type: 'text' }] as const, [['Élan']]];
  const document = { standard: 'ua-1', lang: 'fr', title: 'A', meta: [], blocks: [], footer: '' } as const;
  const usual = {
    'archive.zip': await bytesOf(zipStream(entries())),
    'stream.xlsx': await bytesOf(xlsxStream('A', columns, rows)),
    'sheets.xlsx': await bytesOf(await xlsxOfSheets([{ name: 'A', columns, rows }])),
    'letter.docx': await bytesOf(await renderDocx({ ...document, at: new Date(0) }, sampleLetterhead)),
  };
  // As on Node before 20.12.
  const original = CompressionStream;
  t.after(() => Object.assign(globalThis, { CompressionStream: original }));
  Object.assign(globalThis, { CompressionStream: undefined });
  return { ...usual, 'old-node.xlsx': await bytesOf(xlsxStream('A', columns, rows)) };
}

/** The local headers that the central directory points to. */
function localHeaders(zip: Buffer): { method: number; sizeFollows: boolean }[] {
  const end = zip.length - 22;
  let at = zip.readUInt32LE(end + 16);
  return Array.from({ length: zip.readUInt16LE(end + 10) }, () => {
    const local = zip.readUInt32LE(at + 42);
    at += 46 + zip.readUInt16LE(at + 28) + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32);
    return { method: zip.readUInt16LE(local + 8), sizeFollows: (zip.readUInt16LE(local + 6) & 8) !== 0 };
  });
}

test('an archive gives back every byte', async () => {
  const files = Object.entries(unzipSync(await bytesOf(zipStream(entries()))));
  assert.deepEqual(Object.fromEntries(files.map(([name, bytes]) => [name, Buffer.from(bytes)])), expected);
});

test('an entry whose size follows its data uses the deflate method', async (t) => {
  for (const [name, zip] of Object.entries(await archives(t))) {
    const headers = localHeaders(zip);
    assert.ok(headers.length >= 5, name);
    for (const { method, sizeFollows } of headers) assert.ok(method === 8 || !sizeFollows, name);
  }
});

const javaReader = `
import java.io.*;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.zip.*;

class Read {
  public static void main(String[] paths) throws Exception {
    PrintStream out = new PrintStream(System.out, true, "UTF-8");
    for (String path : paths) {
      ZipInputStream zip = new ZipInputStream(new FileInputStream(path));
      for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(zip.readAllBytes());
        out.printf("%s %s %064x%n", path, entry.getName(), new BigInteger(1, hash));
      }
    }
  }
}`;

test('Java’s ZipInputStream reads every archive, workbook and DOCX file', async (t) => {
  // Running a source file needs the compiler, which a bare runtime lacks.
  const modules = spawnSync('java', ['--list-modules'], { encoding: 'utf8' }).stdout;
  if (!modules?.includes('jdk.compiler')) return t.skip('no Java development kit is on PATH');
  const folder = await mkdtemp(join(tmpdir(), 'totem-zip-'));
  t.after(() => rm(folder, { recursive: true }));
  const files = await archives(t);
  for (const [name, content] of Object.entries({ ...files, 'Read.java': javaReader }))
    await writeFile(join(folder, name), content);
  const options = { cwd: folder, encoding: 'utf8' } as const;
  const java = spawnSync('java', ['-XX:TieredStopAtLevel=1', 'Read.java', ...Object.keys(files)], options);
  assert.equal(java.status, 0, java.stderr);
  const lines = Object.entries(files).flatMap(([path, zip]) =>
    Object.entries(unzipSync(zip)).map(
      ([name, bytes]) => `${path} ${name} ${createHash('sha256').update(bytes).digest('hex')}`,
    ),
  );
  assert.deepEqual(java.stdout.trim().split(/\r?\n/), lines);
});
