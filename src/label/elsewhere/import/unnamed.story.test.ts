import assert from 'node:assert/strict';
import { signPledge, uploadZip, withStartedDossier } from '../../../../test/harness/dossier-steps.ts';
import { deliverLetterMail } from '../../../../test/harness/signatory-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { signer } from '../../../../test/harness/support-steps.ts';
import { withOtherSite } from '../../../../test/harness/two-sites.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { listingWords } from '../../candidature/letters/listing.messages.ts';
import { letterWords } from '../../candidature/letters/messages.ts';
import { storedRequests } from '../../candidature/letters/requests/queries.ts';
import { supportersOf } from '../../candidature/letters/supporters/rules.ts';
import { importWords } from './messages.ts';

onEmpty('a supporter who published its text, then hid its name, is not named by the office', (national) =>
  withOtherSite(national, (home) =>
    withStartedDossier({ national, home }, async ({ lead, applicant, dossier }) => {
      const visitor = home.visitor();
      const links: string[] = [];
      for (const structure of ['Banque', 'Chantier', 'Voilerie']) {
        const form = (await lead.get(`${dossier}/dossier/lettres`)).form(letterWords.invite);
        await lead.send(form, { structure, email: `contact@${structure}.invalid` });
        const [{ link }] = await deliverLetterMail(home);
        await signPledge(visitor, await visitor.get(link), { ...signer, publish: true });
        links.push((await deliverLetterMail(home))[0].link);
      }
      const namedAfterHiding = async (link: string, answers = {}): Promise<string[]> => {
        await visitor.send((await visitor.get(link)).form(listingWords.hide));
        const preview = await uploadZip(applicant, await lead.download(`${dossier}/dossier.zip`));
        await applicant.send(preview.form(importWords.confirm), answers);
        const { id } = await storedRow(national, 'label.candidature');
        const { named } = supportersOf(await storedRequests(national.ctx, String(id)), true);
        return named.map((one) => one.structureName);
      };
      assert.deepEqual(await namedAfterHiding(links[0], { territory: '22' }), ['Chantier', 'Voilerie']);
      assert.deepEqual(await namedAfterHiding(links[1]), ['Voilerie']);
    }),
  ),
);
