import assert from 'node:assert/strict';
import { showcaseWords } from '#champions/showcase/messages.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { needLabels } from '#register/actors/needs/need.rules.ts';
import { shortlistWords } from '#register/community/shortlist-links/messages.ts';
import {
  bookletPath,
  shortlistMax,
  shortlistPath,
  withCompanies,
} from '#register/community/shortlist-links/rules.ts';
import { requestWords } from '#register/for-companies/introductions/request.messages.ts';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { shortlistPageWords as w } from './messages.ts';

const toggle = (word, name) => (lang) => `${shortlistWords[word][lang]}, ${name}`;
const view = (count) => (lang) => `${shortlistWords.view[lang]} ${count}`;
const names = (page) => page.root.querySelectorAll('.actor-card h3').map((one) => one.text);

async function directory(world, companies) {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(
    lead,
    await judgeList(lead, `Nom,Type\n${companies.map((name) => `${name},PME\n`).join('')}`),
  );
  return lead;
}

onPeople('links alone build a shortlist, keep the search, and lead to the request', async (world) => {
  await directory(world, ['Algolab', 'Bioxa', 'Cryos']);
  const visitor = world.visitor();
  const list = await visitor.get('/en/acteurs?kind=sme&utm_source=x');
  const address = list.link(toggle('add', 'Bioxa'));
  assert.equal(address, '/en/acteurs?kind=sme&company=bioxa#liste-bioxa');
  const added = await visitor.get(address);
  assert.ok(added.root.querySelector('#liste-bioxa[data-shortlist-remove]'));
  assert.equal(added.headers.get('cache-control'), 'public, no-cache');
  assert.match(added.root.querySelector('link[rel=canonical]').getAttribute('href'), /\?kind=sme$/);
  assert.equal(added.root.querySelector('#q').getAttribute('data-suggestions'), '/en/acteurs/suggestions');

  const searched = await visitor.send(added.form(listWords.searchButton), { q: 'algolab' });
  const profile = await visitor.follow(await visitor.follow(searched, 'Algolab'), toggle('add', 'Algolab'));
  const shortlist = await visitor.follow(profile, view(2));
  assert.equal(shortlist.path, `/en${shortlistPath}?company=bioxa&company=algolab`);
  assert.deepEqual(names(shortlist), ['Bioxa', 'Algolab']);
  assert.ok(
    shortlist.root.querySelector('#shortlist-address').getAttribute('value').endsWith(shortlist.path),
  );
  const request = await visitor.follow(shortlist, w.request);
  assert.deepEqual(
    request.root.querySelectorAll('[name=company][checked]').map((box) => box.getAttribute('value')),
    ['bioxa', 'algolab'],
  );

  const removed = await visitor.follow(shortlist, toggle('remove', 'Bioxa'));
  assert.deepEqual(names(removed), ['Algolab']);
  const cleared = await visitor.follow(await visitor.follow(removed, w.undo), w.clear);
  cleared.shows(shortlistWords.empty);
  assert.deepEqual(names(await visitor.follow(cleared, w.undo)), ['Algolab', 'Bioxa']);
  assert.deepEqual(visitor.cookies, []);
  (await visitor.get('/integrer/annuaire')).lacks(shortlistWords.add);
});

onPeople(
  'a shortlist follows renames and merges, hides team-only companies, and has a cap',
  async (world) => {
    const many = Array.from({ length: shortlistMax }, (_, rank) => `firme${String.fromCharCode(97 + rank)}`);
    const lead = await directory(world, ['Algolab', 'Bioxa', 'Cryos', ...many]);
    await saveForm(lead, '/acteurs/algolab/modifier', { name: 'Algotech' });
    await mergeProfiles(lead, ['algolab', 'bioxa'], 'Algotech');
    await saveForm(lead, '/acteurs/cryos/modifier', { visibility: 'team' });
    const visitor = world.visitor();
    const open = (who, slugs) => who.get(withCompanies(shortlistPath, slugs));
    for (const who of [visitor, lead]) {
      const [hidden, unknown] = [
        await open(who, ['bioxa', 'cryos']),
        await open(who, ['bioxa', '<b>\u0000']),
      ];
      assert.deepEqual(names(hidden), ['Algotech']);
      hidden.notice('warning').is(filled(requestWords.unknown, 1));
      assert.equal(hidden.root.querySelector('main').outerHTML, unknown.root.querySelector('main').outerHTML);
    }
    assert.deepEqual(names(await open(visitor, ['bioxa', 'algolab', 'bioxa'])), ['Algotech']);
    assert.equal((await visitor.raw(withCompanies(bookletPath, ['cryos']))).status, 404);

    const long = await open(visitor, [...many, 'algolab']);
    assert.deepEqual(names(long), many);
    long.notice('warning').is(w.cut);
    const full = await visitor.follow(long, w.addMore);
    assert.equal(full.link(shortlistWords.full), withCompanies(shortlistPath, many));
  },
);

story(
  'the showcase adds to a shortlist, whose booklet has a public sheet for each company',
  async (world) => {
    const visitor = world.visitor();
    const showcase = await visitor.follow(await visitor.get('/en/champions'), toggle('add', 'Lumivane'));
    const filtered = await visitor.send(showcase.form(showcaseWords.apply), { q: 'lumivane' });
    assert.equal(filtered.link(view(1)), `/en${shortlistPath}?company=lumivane-fictive`);

    const lead = await world.enter('mandate/territory-lead');
    await lead.send((await lead.get('/acteurs/lumivane-fictive')).form(needWords.save), {
      ...{ investors: true, investorsAudience: 'public', investorsNote: '#strong[Series C]' },
      ...{ hiring: true, hiringAudience: 'team', hiringNote: 'zqsecret' },
    });
    await importFacts(lead, 'Entreprise;Fait;Date;Valeur\nlumivane-fictive;round;2026-05-05;917 M€\n', {
      confidential: 'yes',
    });
    await saveForm(lead, '/acteurs/kalray/modifier', { visibility: 'team' });
    const shortlist = await visitor.get(
      withCompanies(`/en${shortlistPath}`, ['minalogic', 'lumivane-fictive']),
    );
    const pdf = await (await visitor.raw(`${shortlist.link(w.booklet)}&company=kalray`)).bytes();
    const pages = Buffer.from(pdf)
      .toString('latin1')
      .match(/\/Type\s*\/Page\b/g);
    assert.ok(pages.length <= 2, 'companies share their pages');
    const text = pdfText(pdf);
    assert.match(text, /Minalogic.*Sources.*Lumivane.*Sources/);
    for (const part of [needLabels.investors.en, '#strong[Series C]', showcaseWords.rounds.en])
      assert.ok(text.includes(part), part);
    assert.doesNotMatch(text, /kalray|zqsecret|917/i);
  },
);
