import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { findCohort } from '#champions/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { statusBits } from '#proof/credentials/queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../../test/harness/champions-steps.ts';
import { followSignInLink, inviteCompany } from '../../../../test/harness/company-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decide, decideAll, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { lastEntry, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { showValues } from '../actors/values.actions.ts';
import { purchaseText } from '../needs/purchase.rules.ts';
import { mergeActWords, mergeRefusals, purchaseWords } from './merge.messages.ts';
import { restoreKeptValues } from './upgrade.actions.ts';

const pair = '/acteurs/doublons/brassik/brassik-labs';
const [buyerSiren, championSiren] = ['000000109', '000000117'];
const keepBuyer = filled(mergeActWords.mergeKeeping, 'Brassik');
const champion = `Nom;Type;SIREN;Site;Résumé en français;Fin d’activité\nBrassik Labs;Start-up;${championSiren};https://brassik.invalid/labs;Des levures;2026-10\n`;

/** The list that has the champion was read later, so its values would win by their date. */
async function withBoth(world: World) {
  world.at('2026-11-24T09:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const buyer = `Nom;Type;SIREN;Site\nBrassik;PME;${buyerSiren};https://brassik.invalid\n`;
  await confirmImport(lead, await judgeList(lead, buyer, { source: { readOn: '2026-11-01' } }));
  await confirmImport(
    lead,
    await judgeList(lead, champion, { source: { title: 'Autre', readOn: '2026-11-20' } }),
  );
  return lead;
}

async function withChampion(world: World) {
  const lead = await withBoth(world);
  await importFacts(lead, 'Nom;CA 2025\nBrassik Labs;10 M€\nBrassik;1 M€\n');
  await publishCohort(lead, await writeRules(lead, 'Promo', criteriaFields('turnover >= 5 M€')));
  await issue(world);
  return lead;
}

const issue = (world: World) => issueCredentials(world.ctx, 'https://label.example');
const buyerRow = (world: World) => storedRow(world, 'register.actor', { slug: 'brassik' });
const ownIdentity = { siren: buyerSiren, kind: 'sme', active_until: null, summary_fr: 'Des levures' };

async function validCredentials(world: World) {
  await issue(world);
  const { revocation } = await statusBits(world.ctx, 1);
  const rows = await storedRows(world, 'proof.credential', { kind: 'cohort' });
  return rows
    .filter((row) => !revocation.includes(Number(row['status_index'])))
    .map((row) => row['holder'])
    .sort();
}

async function subsidiaries(world: World) {
  const rows = await sqlOn<{ link: string }>(
    world,
    `select f.slug || ' < ' || t.slug as link from register.standing_relation as r
     join register.actor as f on f.id = r.from_id join register.actor as t on t.id = r.to_id where r.type = 'subsidiary_of'`,
  );
  return rows.map((row) => row.link);
}

onPeople('two SIRENs are a purchase: both records stay, with a link', async (world) => {
  const lead = await withBoth(world);
  const refused = await lead.send((await lead.get(pair)).form(keepBuyer));
  assert.deepEqual(refused.refusals(mergeRefusals), { sameCompany: 'TWO_SIRENS' });
  await lead.send(refused.form(filled(purchaseWords.bought, 'Brassik', 'Brassik Labs')), {
    since: '2026-09',
  });
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'purchase.recorded',
    role: 'territory_lead',
  });
  assert.deepEqual(await subsidiaries(world), ['brassik-labs < brassik']);
  const purchase = { buyer: 'Brassik', date: '2026-09', isLinkOnly: false };
  (await world.visitor().get('/acteurs')).shows((lang) => purchaseText(purchase, lang));
  assert.deepEqual(await storedRows(world, 'register.merge'), []);
  const reverse = (await lead.get(pair)).form(filled(purchaseWords.bought, 'Brassik Labs', 'Brassik'));
  assert.deepEqual((await lead.send(reverse)).refusals(mergeRefusals), { _form: 'BUYER_IS_SUBSIDIARY' });
});

onPeople('the inbox asks about two SIRENs, for one item and for a selection', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [buyerSiren, championSiren].map(
    (siren) => `Brassik;PME;${siren};https://brassik.invalid;Meylan;38240`,
  );
  await confirmImport(lead, await judgeList(lead, ['Nom;Type;SIREN;Site;Ville;CP', ...rows].join('\n')));
  const field = 'sirens.brassik.brassik-2';
  const bought = await decide(lead, await openItem(lead, 'doublons'), 'accept', {
    [field]: 'purchase.brassik-2',
  });
  assert.deepEqual(await subsidiaries(world), ['brassik < brassik-2']);
  assert.deepEqual(itemKeys(await lead.get('/territoire/a-traiter?origine=doublons')), []);
  await undo(lead, bought);
  assert.deepEqual(await subsidiaries(world), []);

  const byDefault = await decideAll(lead, 'origine=doublons', 'accept');
  assert.deepEqual(await subsidiaries(world), ['brassik-2 < brassik']);
  assert.deepEqual(await storedRows(world, 'register.merge'), []);
  await undo(lead, byDefault);
  await undo(lead, await decideAll(lead, 'origine=doublons', 'accept', { [field]: 'same.brassik' }));

  const { action, fields } = (await openItem(lead, 'doublons')).form('Accepter');
  const { [field]: _, ...unanswered } = fields;
  (await lead.post(action, unanswered)).withStatus(422);
  const kinds = await sqlOn(world, 'select kind from register.merge order by rank');
  assert.deepEqual(kinds, [{ kind: 'same_company' }]);
});

async function storePurchaseMerge(world: World): Promise<void> {
  const [survivor, absorbed] = await Promise.all(
    ['brassik', 'brassik-labs'].map(
      async (slug) => (await storedRow(world, 'register.actor', { slug }))['id'],
    ),
  );
  await record(world.ctx, { event: 'actors.merged', subject: `register/actor/${survivor}` }, async (tx) => {
    await sql`insert into register.merge (id, absorbed_id, survivor_id, kind, at, mandate_id)
      values (gen_random_uuid(), ${absorbed}, ${survivor}, 'purchase', ${world.ctx.now()},
        ${exampleId('mandate/territory-lead')})`.execute(tx);
    await showValues(tx, [String(survivor)]);
    return ok(null);
  });
}

onPeople(
  'a merge gives the buyer neither the SIREN, the place nor the credential, unless it is one company',
  async (world) => {
    const lead = await withChampion(world);
    const visitor = world.visitor();
    const email = 'zoe@labs.invalid';
    await saveForm(lead, '/acteurs/brassik-labs/contacts/nouveau', { name: 'Zoé (fictive)', email });
    await inviteCompany(world, lead, 'Brassik Labs', { closed: 'include' });
    const { visitor: founder } = await followSignInLink(world, email);
    const { action, fields } = (await lead.get(pair)).form(keepBuyer);
    assert.deepEqual((await lead.post(action, fields)).refusals(mergeRefusals), {
      sameCompany: 'TWO_SIRENS',
    });
    // As release 0.10 stored a merge that nobody had confirmed.
    await storePurchaseMerge(world);
    (await lead.get('/acteurs/brassik?de=brassik-labs')).shows(
      filled(purchaseWords.notFollowed, 'Brassik Labs'),
    );
    assert.partialDeepStrictEqual(await buyerRow(world), ownIdentity);
    assert.equal((await founder.get('/mon-entreprise/equipe')).status, 404);
    assert.deepEqual((await findCohort(world.ctx, 'promo'))?.members, []);
    assert.deepEqual(await validCredentials(world), ['cohorte_promo_brassik-labs']);
    assert.equal((await visitor.raw('/attestations/cohorte_promo_brassik-labs')).status, 200);
    assert.equal((await visitor.raw('/attestations/cohorte_promo_brassik')).status, 404);
    assert.equal((await visitor.raw('/champions/entreprises/brassik/fiche.pdf')).status, 404);
    assert.deepEqual(
      (await visitor.get('/champions')).root.querySelectorAll('.champion h3').map((one) => one.text),
      ['Brassik Labs'],
    );
    assert.match(
      (await visitor.get('/champions/cohortes.csv')).body,
      new RegExp(`brassik-labs.*${championSiren}`),
    );

    world.at('2026-11-24T10:00:00Z');
    const again = `Nom;SIREN;Ville;CP\nBrassik Labs;${championSiren};Meylan;38240\n`;
    const imported = await confirmImport(
      lead,
      await judgeList(lead, again, { source: { title: 'Suite', readOn: '2026-11-24' } }),
    );
    assert.partialDeepStrictEqual(await buyerRow(world), {
      name: 'Brassik',
      siren: buyerSiren,
      commune: 'Meylan',
    });
    await lead.submit(await lead.get(imported.path), 'Annuler tout l’import');

    await separateProfile(lead, 'brassik-labs');
    await mergeProfiles(lead, ['brassik', 'brassik-labs'], 'Brassik');
    assert.partialDeepStrictEqual(await buyerRow(world), ownIdentity);
    assert.deepEqual(await validCredentials(world), ['cohorte_promo_brassik', 'cohorte_promo_brassik-labs']);
    await separateProfile(lead, 'brassik-labs');
    assert.deepEqual(await validCredentials(world), ['cohorte_promo_brassik-labs']);
  },
);

onPeople('a merge of two SIRENs stored by an earlier release is repaired at start', async (world) => {
  const lead = await withChampion(world);
  await mergeProfiles(lead, ['brassik', 'brassik-labs'], 'Brassik');
  await issue(world);
  await separateProfile(lead, 'brassik-labs');
  await sqlOn(
    world,
    `insert into register.merge (id, absorbed_id, survivor_id, at, mandate_id)
     select gen_random_uuid(), absorbed_id, survivor_id, at, mandate_id from register.merge`,
  );
  await sqlOn(
    world,
    `update register.actor set siren = $1, active_until = '2026-10' where slug = 'brassik'`,
    [championSiren],
  );

  await restoreKeptValues(world.ctx);
  assert.partialDeepStrictEqual(await buyerRow(world), ownIdentity);
  const entries = await storedRows(world, 'journal.entry');
  await restoreKeptValues(world.ctx);
  assert.equal((await storedRows(world, 'journal.entry')).length, entries.length);
  assert.deepEqual(await validCredentials(world), ['cohorte_promo_brassik-labs']);
});
