import assert from 'node:assert/strict';
import { test } from 'node:test';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { purchaseText } from '#register/public.ts';
import { addFact, importFacts } from '../../../test/harness/fact-steps.ts';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { PdfDict, PdfName, readPdf } from '../../../test/harness/read-pdf.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { findCohort, listCohorts } from '../cohorts/queries.ts';
import { readChampions } from './queries.ts';
import { sheetDocument } from './sheet.page.tsx';

const names = (page: SeenPage): string[] => page.root.querySelectorAll('.champion h3').map((one) => one.text);

function pageCount(pdf: Uint8Array): number {
  const typeOf = (one: unknown) => (one instanceof PdfDict ? one.get('Type') : null);
  return [...readPdf(pdf).objects.values()]
    .map(typeOf)
    .filter((one) => one instanceof PdfName && one.name === 'Page').length;
}

onEmpty('without a cohort, the showcase says so and leads to the actors', async (world) => {
  for (const path of ['/en/champions', '/en/integrer/champions']) {
    const page = await world.visitor().get(path);
    assert.match(page.text, /No cohort has been published yet/);
    assert.ok(page.root.querySelector('main a[href="/en/acteurs"]'));
  }
  assert.equal((await world.visitor().get('/champions?cohort=none')).status, 404);
});

story('cards, filters, the embed and the file show the same companies and public figures', async (world) => {
  const visitor = world.visitor();
  const page = await visitor.get('/en/champions');
  assert.equal(page.root.querySelectorAll('.champion [data-state="fictitious"]').length, names(page).length);
  const card = page.root.querySelectorAll('.champion').find((one) => one.text.includes('Lumivane'));
  // Rounds of 3, 22, 65 and 140 M€, without the grant; turnover from 54 to 88 M€.
  assert.match(card?.text ?? '', /4 published rounds.*€230M.*2025.*\+63%.*€88M.*520/s);
  assert.equal((await visitor.raw(card?.querySelector('img')?.getAttribute('src') ?? '')).status, 200);
  assert.match((await visitor.get('/en/acteurs/lumivane-fictive')).text, /€230M.*€88M \+63%.*Tech Champion/);
  const credential = card?.querySelector('a[href*="/attestations/"]')?.getAttribute('href') ?? '';
  assert.match(credential, /_lumivane-fictive$/);
  assert.equal((await visitor.get(credential)).status, 200);
  assert.equal(names(await visitor.get('/champions?sort=turnover'))[0], 'Ardoisia');
  assert.match((await visitor.get('/champions?domain=none')).text, /Aucune entreprise ne répond/);

  const narrowed = await visitor.get('/champions?country=TW');
  const address = /src="([^"]+)"/.exec(narrowed.root.querySelector('#embed')?.text ?? '')?.[1] ?? '';
  const frame = await visitor.get(address);
  assert.deepEqual([names(narrowed), names(frame)], [['Lumivane'], ['Lumivane']]);
  assert.match(frame.headers.get('content-security-policy') ?? '', /frame-ancestors \*/);
  const rows = (await visitor.get('/champions.csv?country=TW')).body.trim().split('\r\n').slice(1);
  assert.deepEqual([...new Set(rows.map((row) => row.split(',')[0]))], ['lumivane-fictive']);
  assert.ok(rows.some((row) => row.includes(',turnover,2025,88000000.00,EUR,')));
});

story('a company’s PDF holds on one page, and a confidential fact does not change it', async (world) => {
  const pdf = async () =>
    (await world.visitor().raw('/en/champions/entreprises/lumivane-fictive/fiche.pdf')).bytes();
  const before = await pdf();
  assert.equal(pageCount(before), 1);
  const secret = 'Entreprise;Fait;Date;Valeur\nlumivane-fictive;round;2026-05-05;900 M€\n';
  await importFacts(await world.enter('mandate/territory-lead'), secret, { confidential: 'yes' });
  assert.ok(Buffer.from(before).equals(await pdf()));
  assert.equal((await world.visitor().raw('/champions/entreprises/minalogic/fiche.pdf')).status, 404);

  const day = '2026-11-23';
  const [champion] = await readChampions(world.ctx, ['cryptorelle-fictive'], day);
  const [cohort] = await listCohorts(world.ctx);
  assert.ok(champion && cohort);
  const { meta } = sheetDocument({ champion, cohort, logo: null, day, url: '', lang: 'en' });
  assert.match(
    meta.find((one) => one.label === 'Turnover')?.value ?? '',
    /\(2024\)/,
    'that of 2025 is confidential',
  );
  const actor = { ...champion.actor, commune: null, activeFrom: null };
  const colour = '#7a1f5c';
  const sparse = sheetDocument({
    champion: { ...champion, actor },
    cohort,
    logo: null,
    colour,
    day,
    url: '',
    lang: 'en',
  });
  assert.doesNotMatch(JSON.stringify(sparse), /not known|Town|Founded/);
  assert.equal(sparse.colour, colour);
  assert.ok(sparse.logo?.includes(colour) && sparse.picture?.svg.includes(colour));
});

test('a one-page document that is too long is scaled down', async () => {
  const blocks = Array.from({ length: 70 }, () => ({ kind: 'paragraph', text: 'A line.' }) as const);
  const document = {
    standard: 'ua-1',
    lang: 'en',
    title: 'Long',
    meta: [],
    blocks,
    footer: '',
    at: new Date(0),
  } as const;
  assert.ok(pageCount(await renderPdf(document, sampleLetterhead)) > 1);
  assert.equal(pageCount(await renderPdf({ ...document, onePage: true }, sampleLetterhead)), 1);
});

story('a champion’s card names its cohort in the directory, and its buyer in the showcase', async (world) => {
  const cohort = await findCohort(world.ctx, (await listCohorts(world.ctx))[0].slug);
  const [{ slug, name }] = cohort.members;
  (await world.visitor().get(`/acteurs?q=${encodeURIComponent(name)}`)).shows(cohort.title);
  const exit = { date: '2026', kind: 'acquisition', parties: 'Zorgcorp' };
  await addFact(await world.enter('mandate/territory-lead'), slug, 'exit', exit);
  const showcase = await world
    .visitor()
    .get(`/champions?cohort=${cohort.slug}&q=${encodeURIComponent(name)}`);
  showcase.shows((lang) => purchaseText({ buyer: 'Zorgcorp', date: '2026', isLinkOnly: false }, lang));
});

story(
  'the home page’s card and the profile name a buyer, unless the purchase is confidential',
  async (world) => {
    const [visitor, team] = [world.visitor(), await world.enter('mandate/territory-lead')];
    const cards = (await visitor.get('/')).root.querySelectorAll('.home-companies .card-title a');
    const [sold, soldInSecret] = cards.map((link) => link.getAttribute('href').split('/').at(-1));
    const exit = { date: '2026', kind: 'acquisition' };
    await addFact(team, sold, 'exit', { ...exit, parties: 'Zorgcorp' });
    await addFact(team, soldInSecret, 'exit', { ...exit, parties: 'Hushcorp', confidential: 'yes' });
    const purchase = { buyer: 'Zorgcorp', date: '2026', isLinkOnly: false };
    for (const path of ['/', `/acteurs/${sold}`])
      (await visitor.get(path)).shows((lang) => purchaseText(purchase, lang));
    for (const path of ['/', `/acteurs/${soldInSecret}`])
      assert.doesNotMatch((await visitor.get(path)).body, /Hushcorp/);
  },
);
