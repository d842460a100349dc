import assert from 'node:assert/strict';
import { anotherFile, events, fileOf, fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { story } from '../../../test/harness/world.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { rehearsalIbans, rehearsalSirets } from '../example/example.ts';

const apply = `/financements/appels/${events}/demande`;
const request = {
  title: 'Un salon à Séoul',
  description: 'Un texte long.',
  track: '0',
  cost: '50 000',
  asked: '20 000',
  answer0: 'Oui.',
  deMinimis: '0',
  attests: 'yes',
};
const decision = { act: 'Décision 9', reasons: 'Bon projet.' };

story(
  'an application hears every fault at once, with the amount and the rule, and keeps its text (FND-06)',
  async (world) => {
    const applicant = await world.enter('mandate/beneficiary-1');
    const page = await fills(applicant, apply, {
      ...request,
      siret: '',
      asked: '20 000,01',
      cost: '30 000',
      deMinimis: '280 000',
    });
    says(
      page,
      422,
      fundingRefusals.SIRET_REQUIRED.fr,
      'plafonné à 20 000 €',
      '60 % du coût, soit 18 000 €',
      '300 000,01 €',
      '2023/2831',
      'Un texte long.',
    );
    const typed = {
      siret: rehearsalSirets[1].slice(0, 9),
      asked: '-5',
      cost: '100 $',
      deMinimis: '1,005',
      track: 'length',
    };
    says(
      await fills(applicant, apply, { ...request, ...typed }),
      422,
      'cinq chiffres',
      'sans signe moins',
      'Les autres devises ne sont pas converties',
      'deux décimales',
      'Choisissez dans la liste',
    );
    says(
      await fills(applicant, apply, { ...request, track: '1', asked: '19 999,99' }),
      422,
      'est de 20 000 €',
    );
  },
);

story('a form sent twice files once; sent again with other content, it says so', async (world) => {
  const applicant = await world.enter('mandate/beneficiary-1');
  const sent = { ...request, once: 'la-meme-cle' };
  says(await fills(applicant, apply, sent), 200, 'Déposé');
  says(await fills(applicant, apply, sent), 200);
  says(await fills(applicant, apply, { ...sent, asked: '1' }), 422, 'avec un autre contenu');
  assert.equal((await applicant.get('/financements/dossiers')).text.split('Séoul').length, 2);
});

story('the cap and de minimis count what the same legal unit was awarded meanwhile', async (world) => {
  const second = await anotherFile(world, {
    key: 'second',
    until: 'proposed',
    says: { deMinimis: '280 000' },
  });
  await anotherFile(world, { until: 'awarded' });
  const manager = await world.enter('mandate/fund-manager');
  says(
    await fills(manager, `${second}/attribution`, decision),
    422,
    'ce bénéficiaire atteindrait 24 000 €',
    'atteindraient 304 000 €',
  );
});

story('above 23,000 € the signed agreement is wanted, and an IBAN must have its key', async (world) => {
  const large = { until: 'awarded', says: { track: '1' } } as const;
  const at = await anotherFile(world, { ...large, tranches: [23_000] });
  const applicant = await world.enter('mandate/beneficiary-1');
  const good = { iban: rehearsalIbans[1], attests: 'yes' };
  says(await fills(applicant, `${at}/convention`, good), 200, 'En cours');
  const above = `${await anotherFile(world, { key: 'more', until: 'awarded', tranches: [1] })}/convention`;
  says(
    await fills(applicant, above, { ...good, iban: good.iban.replace('000', '001') }),
    422,
    'Cet IBAN n’est pas valide',
    'joignez la convention signée',
  );
  const wrongFile = await fills(applicant, above, good, 'convention.exe', Buffer.from('MZ'));
  says(wrongFile, 422, 'type de fichier');
  assert.ok(wrongFile.body.includes(good.iban));
  says(await fills(applicant, above, good, 'convention.pdf'), 200, 'convention.pdf');
});

story(
  'the last tranche is held to the share of justified costs, and what was paid beyond is asked back',
  async (world) => {
    const file = await anotherFile(world, { until: 'paid' });
    const [applicant, manager] = [
      await world.enter('mandate/beneficiary-1'),
      await world.enter('mandate/fund-manager'),
    ];
    const report = (spent: string) =>
      fills(
        applicant,
        `${file}/rapport`,
        { said: 'Fait.', spent, contacts: '137', reply1: 'zqobstacle' },
        'factures.pdf',
      );
    const accepted = { outcome: 'accepted', reasons: 'Vu.' };
    const editor = `/financements/appels/${events}/rapport`;
    says(
      await manager.post(editor, {
        act: 'paste',
        once: 'questions',
        list: 'Obstacles',
        type: 'long',
        required: 'yes',
      }),
      200,
      'Obstacles',
    );
    says(await manager.post(editor, { act: 'indicators', once: 'indicators', measures: 'contacts' }), 200);
    const redrawn = await fills(applicant, `${file}/rapport`, { reply1: 'zqobstacle', redraw: 'refresh' });
    assert.deepEqual(
      [redrawn.status, redrawn.body.includes('zqobstacle'), redrawn.body.includes('name="press"')],
      [200, true, false],
    );
    says(
      await fills(applicant, `${file}/rapport`, { said: 'Fait.' }),
      422,
      'Obstacles',
      'Saisissez le montant dépensé',
      'Joignez les justificatifs',
    );
    await report('15 000');
    says(await manager.get(`${file}/examen`), 200, 'zqobstacle');
    assert.doesNotMatch((await world.visitor().get(file)).body, /zqobstacle/);
    says(
      await fills(manager, `${file}/examen`, { ...accepted, amount: '3 000,01' }),
      422,
      'Vous pouvez encore payer 3 000 €',
    );
    says(
      await fills(manager, `${file}/examen`, { outcome: 'returned', reasons: 'Une facture est en double.' }),
      200,
      'À corriger',
      'Liquidé 6 000 €',
    );
    const figures = async () => (await world.visitor().get('/chiffres/financement-contacts-repetition')).text;
    assert.doesNotMatch(await figures(), /137/);
    says(
      await fills(manager, `${file}/degagement`, { tranche: 'all', act: 'Projet réduit' }),
      200,
      'Engagé 6 000 €',
    );
    await report('9 000');
    says(await fills(manager, `${file}/examen`, accepted), 200, 'peut présenter ses observations', '600 €');
    assert.match(await figures(), /137/);
    const repaid = await fills(manager, `${file}/retour`, {
      amount: '600',
      bankReference: 'R1',
      act: 'Trop-versé',
      claim: '',
    });
    says(repaid, 200, 'Soldé');
    assert.doesNotMatch(repaid.text, /au-delà/);
  },
);

story(
  'an award that nobody accepts is reminded once, lapses after its month, and goes back (FND-07)',
  async (world) => {
    const file = await anotherFile(world, { until: 'awarded', days: -10 });
    const settle = async (today: string) => {
      world.at(`${today}T09:00:00Z`);
      await runTask(world, 'dues');
      return (await sqlOn(world, 'select from people.outbox_message where body like $1', [`%${file}%`]))
        .length;
    };
    assert.deepEqual(
      [await settle('2026-12-12'), await settle('2026-12-13'), await settle('2026-12-23')],
      [0, 1, 1],
    );
    world.at('2026-12-23T23:00:00Z');
    says(
      await fills(await world.enter('mandate/beneficiary-1'), `${file}/convention`, {
        iban: rehearsalIbans[1],
        attests: 'yes',
      }),
      422,
      'a pris fin le 23 décembre 2026',
    );
    assert.deepEqual([await settle('2026-12-24'), await settle('2026-12-25')], [3, 3]);
    says(await world.visitor().get(file), 200, 'Annulé', 'Engagé 0 €');
  },
);

story('a missing report heads the list, and the public sees it too', async (world) => {
  const list = await (await world.enter('mandate/auditor')).get('/financements/dossiers');
  assert.match(
    list.root.querySelector('table tbody')?.text ?? '',
    /^En retard.*Un programme pour le matériel.*est en retard depuis/,
  );
  says(
    await world.visitor().get(`/en${fileOf('equity')}`),
    200,
    'instalment 2 has been overdue since 27 May 2026',
  );
});

story('somebody invited signs in by mail, applies, and reads why they are refused', async (world) => {
  const manager = await world.enter('mandate/fund-manager');
  const email = 'porteur@exemple.invalid';
  says(
    await fills(manager, `/financements/appels/${events}/invitation`, {
      organisation: 'Association 9',
      name: 'Personne 9',
      email,
    }),
    200,
    'est envoyée',
  );
  const guest = world.visitor();
  await fills(guest, '/connexion', { email });
  const mails = JSON.stringify(
    await sqlOn(world, 'select body from people.outbox_message where recipient = $1', [email]),
  );
  await fills(guest, /\/connexion\/[\w-]+/.exec(mails)?.[0] ?? '', {});
  const { path } = await fills(guest, apply, { ...request, siret: rehearsalSirets[2], territory: 'Ici' });
  await fills(manager, `${path}/refus`, { ...decision, reasons: 'Hors du champ.' });
  says(await guest.get(path), 200, 'Refusé', 'Hors du champ.');
  says(await world.visitor().get(path), 404);
});
