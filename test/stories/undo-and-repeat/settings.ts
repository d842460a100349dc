// Files that replace a setting or a picture, and the office's spreadsheet of figures.
import { readFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { uploadWords } from '#kit/imports/messages.ts';
import { batchWords } from '#register/actors/logos/messages.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { importLabels, programmeIn, valuesOf } from '../../harness/office-past.ts';
import { applyPreview } from '../../harness/subscriber-steps.ts';
import type { SeenPage, Visitor } from '../../harness/visitor.ts';
import type { Subject } from './subject.ts';
import { type Team, teamOn } from './team.ts';

interface Life extends Team {
  readonly office: Visitor;
}

const callFile = '/appels/brouillons/capitales-2027/fichier';
const replaceCall = 'Remplacer le brouillon';

function upload(team: Visitor, path: string, file: File, source?: string): Promise<SeenPage> {
  const body = new FormData();
  body.append('files', file);
  if (source) body.append('source', source);
  return team.navigate(path, body);
}

async function importLogos({ team }: Life, sample: string, ...names: string[]): Promise<SeenPage> {
  const logo = readFileSync(`test/fixtures/logos/${sample}`);
  const zip = zipSync(Object.fromEntries(names.map((name) => [`${name}.${sample.split('.').at(-1)}`, logo])));
  const preview = await upload(team, '/territoire/logos/import', new File([zip], 'logos.zip'));
  return preview.has('button', batchWords.publish) ? team.send(preview.form(batchWords.publish)) : preview;
}

const readCall = async (office: Visitor): Promise<string> =>
  (await office.get(callFile)).form(replaceCall).fields['file'];

export const settings: Subject<Life> = {
  async start(world) {
    const { api } = await teamOn(world);
    for (const name of ['Arvelle', 'Corvane'])
      await api.done('POST', '/actors', { name, kind: 'sme', commune: 'Brest' });
    const office = await world.enter('mandate/programme-office');
    await importLabels(office, ['Causses;2014;2035;38']);
    await office.submit(await office.get('/appels/brouillons'), 'Ouvrir le brouillon', {
      'Nom en français': 'Capitales 2027',
      'Nom en anglais': 'Capitals 2027',
    });
    return async (copy) => ({
      ...(await teamOn(copy)),
      office: await copy.enter('mandate/programme-office'),
    });
  },
  actions: {
    'import logos': {
      writers: ['/territoire/logos/import/:id undo'],
      async play(life) {
        const done = await importLogos(life, 'clean.svg', 'arvelle', 'corvane');
        return () => life.team.send(done.form(batchWords.undo));
      },
    },
  },
  imports: {
    'import logos': {
      writers: ['/territoire/logos/import'],
      play: (life) => importLogos(life, 'clean.svg', 'arvelle'),
    },
    'import contours': {
      writers: ['/territoire/contours', 'contours.imported'],
      play({ team }, pick) {
        const geometry = { type: 'Point', coordinates: [-4.49, pick(48.39, 48.4)] };
        const file = JSON.stringify({
          type: 'FeatureCollection',
          features: [{ properties: { code: '29019' }, geometry }],
        });
        return upload(team, '/territoire/contours', new File([file], 'communes.geojson'), 'Relevé maison');
      },
    },
    'import the territories’ figures': {
      writers: ['/reseau/territoires/import', 'figures.imported'],
      async play({ office }, pick) {
        const file = new File([`Territoire;Année;Emplois\nCausses;2025;${pick(4000, 6000)}`], 'chiffres.csv');
        const form = (await office.get('/reseau/territoires/import')).form(uploadWords.next);
        return applyPreview(office, await office.send(form, { file }));
      },
    },
    'replace a draft call': {
      writers: ['/appels/brouillons/:slug/fichier'],
      async play({ office }, pick) {
        const name = { fr: pick('Capitales de 2027', 'Relais de 2027'), en: 'Call of 2027' };
        const file = JSON.stringify({ ...JSON.parse(await readCall(office)), name });
        return office.send((await office.get(callFile)).form(replaceCall), { file });
      },
    },
  },
  others: {
    'import another logo': (life, pick) => importLogos(life, 'wide-margins.png', pick('arvelle', 'corvane')),
  },
  corrections: {},
  read: async ({ world, team, office }) => [
    ...(await actorLogos(world.ctx, ['arvelle', 'corvane'])),
    JSON.parse((await team.get('/acteurs/carte.geojson')).body),
    valuesOf((await programmeIn(world, 2025)).total),
    JSON.parse(await readCall(office)),
  ],
};
