import { frameWords } from '#kit/http/messages.ts';
import { startExternal, uploadLetter } from '../../../../../test/harness/support-steps.ts';
import { filled } from '../../../../../test/harness/wording.ts';
import { onPeople } from '../../../../../test/harness/world.ts';
import { attachmentWords } from './messages.ts';

const start = '%PDF-1.7\n1 0 obj\n<< /Type /Catalog >>\nendobj\n';
const pdf = (...parts) => ({ files: new File([start, ...parts], 'scan.pdf') });

onPeople(
  'a PDF that may not open is flagged at once, and so is a zip that grows too large',
  async (world) => {
    const team = await world.enter('mandate/territory-lead');
    const dossier = await startExternal(team);
    (await uploadLetter(team, dossier, 'Ubrac', pdf('%%EOF\n'))).lacks(attachmentWords.title);
    (await uploadLetter(team, dossier, 'Jolvex', pdf())).shows(frameWords.pdfCut);
    (await uploadLetter(team, dossier, 'Hylde', pdf('trailer << /Encrypt 2 0 R >>\n%%EOF'))).shows(
      frameWords.pdfEncrypted,
    );
    const tooLarge = filled(attachmentWords.tooLarge, '152 Mo', '250 Mo');
    const scan = pdf(new Uint8Array(19_000_000), '%%EOF\n');
    for (const name of ['Abrelo', 'Gravix', 'Mirvale', 'Molvia', 'Pirvo', 'Brinok', 'Talvenor', 'Orvalys'])
      await uploadLetter(team, dossier, name, scan);
    for (const page of ['lettres', 'pieces', 'verification'])
      (await team.get(`${dossier}/dossier/${page}`)).shows(
        filled(attachmentWords.pdfCut, 'Jolvex'),
        filled(attachmentWords.pdfEncrypted, 'Hylde'),
        tooLarge,
      );
  },
);
