import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { sha256 } from '#kit/base/ids.ts';
import {
  rezipped,
  signedAgain,
  uploadZip,
  withStartedDossier,
  writeAnswer,
} from '../../../../test/harness/dossier-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import {
  cellsOn,
  pictureFile,
  picturesOn,
  uploadPicture,
} from '../../../../test/harness/rich-answer-steps.ts';
import { withOtherSite } from '../../../../test/harness/two-sites.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { fileRefusals, importWords as w } from './messages.ts';

const blocksOn = (page) => page.root.querySelectorAll('.answer-data').map((one) => one.text);
const overviewOn = (page) => page.root.querySelector('.dossier-overview')?.text ?? '';

onEmpty(
  'an imported dossier keeps its tables, its pictures and the values that its own site counted',
  (national) =>
    withOtherSite(national, (home) =>
      withStartedDossier({ national, home }, async ({ lead, applicant, dossier }) => {
        await confirmImport(
          lead,
          await judgeList(lead, 'Nom;Type;Commune\nKerlum;Start-up;Lannion\nMorvoile;Start-up;Paimpol'),
        );
        const { id } = await uploadPicture(lead, dossier, await pictureFile());
        await writeAnswer(
          lead,
          dossier,
          'atouts',
          `Filière\tEmplois\nMer\t450\n\n![Port](image:${id}--30mm)\n\n![](block:map)`,
        );
        const zip = await lead.download(`${dossier}/dossier.zip`);

        const files = unzipSync(zip);
        const { format, answers, documents, illustrations } = JSON.parse(strFromU8(files['dossier.json']));
        assert.equal(format, 1);
        assert.match(answers[0].text, /^- Filière\s: Mer\s; Emplois\s: 450\n.*Lannion\s: 1/s);
        assert.deepEqual(documents, []);
        assert.ok(illustrations.answers[0].text.includes(`![Port](image:${id})`));

        const preview = await uploadZip(applicant, zip);
        preview.lacks(w.moved, w.leftOut);
        const filing = await applicant.send(preview.form(w.confirm), { territory: '22' });
        assert.deepEqual(cellsOn(filing), ['Mer', '450']);
        assert.match(blocksOn(filing)[0], /Lannion 1/);
        const written = await lead.get(`${dossier}/dossier/lecture`);
        assert.match(overviewOn(written), /2 Entreprises/);
        assert.equal(overviewOn(filing), overviewOn(written));
        assert.equal(picturesOn(filing).length, 2);
        assert.equal(filing.root.querySelectorAll('.answer-picture-row img').length, 1);
        for (const src of picturesOn(filing))
          assert.equal((await applicant.raw(src)).headers.get('content-type'), 'image/jpeg');
        await applicant.download(filing.path.replace(/depot$/, 'dossier.pdf'));
        (await uploadZip(applicant, zip)).shows(w.unchanged);

        const cut = files[`images/image-${id}.jpg`].slice(0, 100);
        const images = [{ id, picture: { filename: 'cut.jpg', sha256: sha256(cut) } }];
        const damaged = await signedAgain(
          home,
          rezipped(zip, (all) => ({ ...all, 'cut.jpg': cut })),
          ({ illustrations }) => ({ illustrations: { ...illustrations, images } }),
        );
        assert.deepEqual(Object.values((await uploadZip(applicant, damaged)).refusals(fileRefusals)), [
          'ATTACHMENT_REFUSED',
        ]);
      }),
    ),
);
