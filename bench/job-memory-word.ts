// A whole dossier in a Word file whose weight is its photographs, with a second preview and its undo.
import assert from 'node:assert/strict';
import { ImageRun, Paragraph } from 'docx';
import sharp from 'sharp';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { wordImportWords } from '#label/candidature/dossier/word/messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import { wordFile } from '../test/harness/word-import-files.ts';
import { press } from './job-memory-plan.ts';
import type { MeasuredJob } from './job-memory-site.ts';

/** Just under the 40 MB of docs/FORMATS.md. */
const bytesMax = 39.9e6;
const question = 'Pourquoi notre territoire ?';

async function photographs(bytes: number): Promise<Paragraph[]> {
  const noise = { type: 'gaussian', mean: 128, sigma: 40 } as const;
  const paragraphs: Paragraph[] = [];
  let left = bytes;
  for (;;) {
    const create = { width: 2000, height: 1500, channels: 3, background: 'grey', noise } as const;
    const data = await sharp({ create }).jpeg({ quality: 90 }).toBuffer();
    left -= data.length;
    if (left < 0) return paragraphs;
    const image = new ImageRun({ type: 'jpg', data, transformation: { width: 400, height: 300 } });
    paragraphs.push(new Paragraph({ children: [image] }));
  }
}

export function wordJob(share: number): MeasuredJob {
  let path = '';
  let files = new File([], 'dossier.docx');
  const preview = async (lead: Visitor): Promise<SeenPage> => {
    const read = await press(lead, await lead.navigate(path), wordImportWords.upload, { files });
    return read.root.querySelector('.word-proposal') ? read : press(lead, read, wordImportWords.showPreview);
  };
  return {
    name: 'word',
    size: `up to ${Math.round((bytesMax * share) / 1e6)} MB`,
    needs: [],
    prepare: async ({ lead }) => {
      const form = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
      const dossier = await lead.send(form, { title: 'Word', callName: 'Appel', questions: question });
      path = `${dossier.path}/word`;
      const bytes = await wordFile(
        `# ${question}`,
        'Nos ateliers.',
        ...(await photographs(bytesMax * share)),
      );
      files = new File([new Uint8Array(bytes)], 'dossier.docx');
    },
    run: async ({ lead }) => {
      await preview(lead);
      const shown = await preview(lead);
      const done = await press(lead, shown, wordImportWords.apply);
      const undone = await press(lead, done, wordImportWords.undo);
      return () => {
        assert.ok(shown.root.querySelector('.word-proposal img'), shown.text);
        undone.shows(wordImportWords.undone);
      };
    },
  };
}
