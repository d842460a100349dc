// What the memory benchmark does between its imports and their undoing: first pages, a whole selection, an image and a PDF.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import sharp from 'sharp';
import { tableWords } from '#register/team-table/table/messages.ts';
import { editWords } from '#reports/editing/messages.ts';
import { criteriaFields, writeRules } from '../test/harness/champions-steps.ts';
import { browserHeaders, type Visitor } from '../test/harness/visitor.ts';
import { nameOf } from './import-file.ts';
import type { MeasuredJob } from './job-memory-site.ts';

/** From docs/FORMATS.md. */
const pixelsMax = 25_000_000;

const pages = {
  workspace: '/mon-espace',
  standing: '/mon-espace?annuaire=oui',
  home: '/',
  territory: '/territoire',
  duplicates: '/territoire/a-traiter?origine=doublons',
  table: '/territoire/acteurs',
  'table-search': '/territoire/acteurs?q=salon',
  dashboard: '/acteurs/tableau',
  map: '/acteurs/carte',
  rankings: '/champions/selections/classement',
} as const;

type Common = Pick<MeasuredJob, 'size' | 'needs'>;

export function pageJobs(common: Common): MeasuredJob[] {
  const named = Object.entries(pages).map(
    ([name, path]): MeasuredJob => ({
      ...common,
      name: `page-${name}`,
      run: async ({ lead }) => {
        const page = await lead.navigate(path);
        return () => assert.deepEqual([page.status, page.path], [200, path]);
      },
    }),
  );
  return [...named, championsJob(common), ...otherPageJobs(common)];
}

function championsJob(common: Common): MeasuredJob {
  const track = {
    ...criteriaFields('raised >= 1 M€', 'company_age <= 30'),
    'rank-fact': 'raised',
    places: '40',
  };
  return {
    ...common,
    name: 'page-champions',
    run: async ({ lead }) => {
      const { path } = await writeRules(lead, 'Bench', track);
      return openAll(lead, [`${path}?voir=entreprises`, `${path}/simulation`, `${path}/publication`]);
    },
  };
}

/** Addresses with a parameter whose pages read the whole directory. */
const samplePaths = [
  `/acteurs/${nameOf(0).toLowerCase()}`,
  '/acteurs/tableau/effectif?perimetre=territoire',
  '/acteurs/tableau/parcours/creees',
  '/recherche?q=salon',
];

/** Every other page of the site map that has no parameter, so a new page is covered without being listed here. */
function otherPageJobs(common: Common): MeasuredJob[] {
  const siteMap = readFileSync(new URL('../test/house/site-map.txt', import.meta.url), 'utf8');
  const paths = (siteMap.match(/(?<=^GET +)\/[^\s:.]*(?= )/gm) ?? []).filter(
    (path) => !/^\/(en-direct|connexion|sortie)/.test(path) && !Object.values<string>(pages).includes(path),
  );
  const groups = Map.groupBy([...paths, ...samplePaths], (path) => {
    if (path.startsWith('/acteurs')) return 'directory';
    return path.startsWith('/territoire') ? 'territory' : 'rest';
  });
  return [...groups].map(([name, some]) => ({
    ...common,
    name: `page-others-${name}`,
    run: ({ lead }) => openAll(lead, some),
  }));
}

/** A page may be another role's. None may fail, or be refused for lack of memory. */
async function openAll(lead: Visitor, paths: readonly string[]): Promise<() => void> {
  const failed: string[] = [];
  for (const path of paths) {
    const { status } = await lead.navigate(path);
    if (status >= 500) failed.push(`${path} ${status}`);
  }
  return () => assert.ok(failed.length === 0, failed.join(', '));
}

const visitorPages = {
  home: '/',
  directory: '/acteurs',
  search: '/recherche?q=salon',
  dashboard: '/acteurs/tableau',
  map: '/acteurs/carte',
} as const;

/** The first visitor after a start, who follows the waiting page as a browser does. */
export function visitorJobs(common: Common): MeasuredJob[] {
  return Object.entries(visitorPages).map(([name, path]) => ({
    ...common,
    name: `visitor-${name}`,
    isCold: true,
    run: async ({ stranger }) => {
      const ask = (): Promise<Response> => stranger.raw(path, { headers: browserHeaders });
      let response = await ask();
      while (response.headers.has('refresh')) response = await sleep(1000).then(ask);
      return () => assert.equal(response.status, 200);
    },
  }));
}

export function selectionJob(common: Common, count: number): MeasuredJob {
  const table = '/territoire/acteurs';
  const value = 'À revoir';
  return {
    ...common,
    name: 'selection',
    run: async ({ lead }) => {
      const page = await lead.navigate(`${table}/selection/valeur?selection=tout&champ=col_3`);
      const form = page.form(tableWords.save);
      await lead.navigate(form.action, form.bodyWith({ value }));
      return async () => {
        const { body } = await lead.navigate(`${table}?col_3-contient=revoir`);
        assert.equal(Number(/(?:"|&quot;)total(?:"|&quot;):(\d+)/.exec(body)?.[1]), count);
      };
    },
  };
}

/** An interlaced PNG is decoded whole, which takes the most memory. */
export function imageJob({ needs }: Common, share: number): MeasuredJob {
  const side = Math.floor(Math.sqrt(pixelsMax * share));
  const profile = `/acteurs/${nameOf(0).toLowerCase()}`;
  const body = new FormData();
  return {
    name: 'image',
    size: `${(pixelsMax * share) / 1e6} million pixels`,
    needs,
    prepare: async () => {
      const create = { width: side, height: side, channels: 4, background: 'teal' } as const;
      const bytes = await sharp({ create }).png({ progressive: true }).toBuffer();
      body.set('files', new File([new Uint8Array(bytes)], 'logo.png'));
    },
    run: async ({ lead }) => {
      await lead.navigate(`${profile}/logo`, body);
      return async () => assert.ok((await lead.navigate(profile)).root.querySelector('main img.logo'));
    },
  };
}

export function reportJob(common: Common): MeasuredJob {
  const year = String(new Date().getFullYear() - 2);
  return {
    ...common,
    name: 'report-pdf',
    run: async ({ lead }) => {
      const form = (await lead.navigate('/territoire/rapports/nouveau')).form(editWords.save);
      await lead.navigate(form.action, form.bodyWith({ year }));
      const file = await lead.download(`/territoire/rapports/${year}/rapport.pdf`);
      return () => assert.equal(file.toString('latin1', 0, 5), '%PDF-');
    },
  };
}
