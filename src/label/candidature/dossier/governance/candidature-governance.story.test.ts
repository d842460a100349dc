import assert from 'node:assert/strict';
import { fileEverything } from '../../../../../test/harness/territories.ts';
import { story } from '../../../../../test/harness/world.ts';

const file = '/candidatures/digital-grenoble-repetition';
const governance = `${file}/dossier/gouvernance`;
const button = 'Enregistrer et vérifier';

story(
  'the board of 42 keeps its colleges and breaks the later rule of 75 %, for information (GRE-20)',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const own = await lead.get(governance);
    assert.match(own.text, /42\ssièges .* 5\ssièges .* 10\ssièges .* 14\ssièges .* 13\ssièges/);
    assert.match(own.text, /Cet appel ne fixe aucune règle chiffrée de gouvernance/);
    const later = await lead.get(`${governance}?regles=french-tech-2019&pour=communaute`);
    assert.match(later.text, /montrées à titre d’information/);
    assert.match(later.text, /Déclaré : 33,3 %/);
    assert.match(later.text, /Déclaré : 42 ; /);
    const broken = later.root.querySelectorAll('.badge[data-tone=error]');
    assert.ok(broken.length >= 2, 'the share and the size');
  },
);

story(
  'a composition is judged at each save, refused with every fault at once, and frozen with the file',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const page = await lead.get(governance);
    const { fields, action } = page.form(button);
    const refused = await lead.post(action, {
      ...{ ...fields, 'name-0': 'Une personne publique', 'seats-1': '0', 'laureates-2': '99' },
      ...{ 'presides-0': 'yes', 'presides-2': 'yes', fullTimeStaff: 'deux' },
    });
    assert.equal(refused.status, 422);
    assert.equal(refused.root.querySelectorAll('.error-summary li').length, 5, refused.text);
    assert.equal(refused.form(button).fields['laureates-2'], '99', 'nothing typed is lost');

    const rest = Object.fromEntries(
      Object.keys(fields).map((name) => [name, /-[1-3]$/.test(name) ? '' : (fields[name] ?? '')]),
    );
    const small = {
      ...rest,
      'college-0': 'Start-up',
      'seats-0': '9',
      'holder-0': 'startup',
      'presides-0': 'yes',
    };
    const partners = { 'college-1': 'Partenaires', 'seats-1': '3', 'holder-1': 'company' };
    const saved = await lead.post(action, { ...small, ...partners });
    assert.match(saved.text, /12\ssièges Start-up .*9\ssièges Partenaires .*3\ssièges/);
    const judged = await lead.get(`${governance}?regles=french-tech-2019&pour=communaute`);
    assert.match(judged.text, /Déclaré : 75 %/);

    const editor = await world.enter('mandate/territory-editor');
    const stale = await editor.post(action, { ...fields, 'seats-0': '6' });
    assert.equal(stale.status, 422);
    assert.match(
      stale.text,
      /Responsable 1 \(fictif\) a modifié la gouvernance entre-temps.*12\ssièges Start-up .*9\ssièges Partenaires .*3\ssièges/,
    );
    assert.match((await editor.submit(stale, button)).text, /43\ssièges .* 6\ssièges/);

    const filed = await fileEverything(lead, file);
    await lead.post(action, { ...small, ...partners, version: '3' });
    assert.match(
      (await lead.get(governance)).text,
      /12\ssièges Start-up .*9\ssièges Partenaires .*3\ssièges/,
    );
    assert.match((await lead.get(filed)).text, /Gouvernance 43\ssièges .* 6\ssièges/);
    assert.match(
      (await lead.get(`${file}/depots/comparaison`)).text,
      /Gouvernance \(1\).*43 sièges.*12 sièges/,
    );
  },
);
