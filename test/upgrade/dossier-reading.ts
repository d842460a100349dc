// How the dossier of a `-texts` fixture reads. It also runs in the checkout of the release.
import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'node-html-parser';
import type { Visitor } from '../harness/visitor.ts';

export interface DossierReading {
  readonly candidature: string;
  /** Those answered with `barText`: the first was filed, the second is in the draft only. */
  readonly questions: readonly string[];
  readonly version: string;
  readonly filed: { readonly html: string[]; readonly hashes: Record<string, string> };
  readonly draft: { readonly html: string[]; readonly docx: string[] };
}

const wordsOfBarText = /Locaux|Budget prévu|barre seule|Plan\b.*image|!Plan/;

async function bytesOf(reader: Visitor, path: string): Promise<Buffer> {
  const answer = await reader.raw(path);
  assert.equal(answer.status, 200, path);
  return Buffer.from(await answer.arrayBuffer());
}

async function answersOn(reader: Visitor, path: string): Promise<string[]> {
  const answers = (await reader.get(path)).root.querySelectorAll('main .prose');
  return answers.filter((one) => one.text.includes('barre seule')).map((one) => one.innerHTML);
}

export async function readFiled(lead: Visitor, version: string): Promise<DossierReading['filed']> {
  const hashes: Record<string, string> = {
    content: JSON.parse((await lead.get(`${version}?format=json`)).body).sha256,
  };
  return { html: await answersOn(lead, version), hashes };
}

export async function barParagraphs(lead: Visitor, docxPath: string): Promise<string[]> {
  const xml = unzipSync(await bytesOf(lead, docxPath))['word/document.xml'];
  const paragraphs = parse(strFromU8(xml ?? new Uint8Array())).getElementsByTagName('w:p');
  return paragraphs.map((one) => one.text).filter((text) => wordsOfBarText.test(text));
}

export async function readDraft(lead: Visitor, candidature: string): Promise<DossierReading['draft']> {
  return {
    html: await answersOn(lead, `${candidature}/depot`),
    docx: await barParagraphs(lead, `${candidature}/dossier.docx`),
  };
}
