import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ProfileName } from '../law/profile.rules.ts';
import { readRole } from './roles.rules.ts';

/** `cases` lists, for each result, the functions that give it, separated by bars. */
function check(profile: ProfileName, cases: Readonly<Record<string, string>>): void {
  const wrong = Object.entries(cases).flatMap(([expected, texts]) =>
    texts.split(/\s*\|\s*/).flatMap((text) => {
      const role = readRole(text, { name: 'Conseil du Grand Trégor', profile });
      const read = [role.kind, role.rank].filter(Boolean).join(' ');
      return read === expected ? [] : [`${text}: ${read}, not ${expected}`];
    }),
  );
  assert.deepEqual(wrong, []);
}

test('a council of communes: only its own offices give the presidency or a rank', () => {
  check('community', {
    president: `Présidente | Président(e) | Président·e | M. le Président | Pdt | Chair | Président du conseil communautaire |
      Président de la CC du Val | Président du Grand Trégor | Maire de Plouha et président de l’agglomération |
      Président, président du CIAS | Présidente de Lannion Communauté`,
    vice: 'Vice-président | VP | Vice-présidente déléguée aux anciens combattants | Vice-président (plan 2030) | Vice-chair',
    'vice 1':
      '1ère Vice-Présidente | Premier vice-président | VP1 | 1er VP | First Vice-President | Ier vice-président',
    'vice 2':
      '2nde vice-présidente | Second vice-président | 2ᵉ V.-P. – Mobilités | Vice-président n° 2 | Maire et 2e vice-président',
    'vice 3': `Troisième vice-président | 3 ème vice président en charge de l’eau | IIIe vice-président | Vice-président (3e) |
      3e vice-président du conseil communautaire | Vice-président du CCAS ; 3ème vice-président | 3e VP Finances`,
    'vice 21': 'Vingt-et-unième vice-président | Vingt et unième vice-présidente',
    member: `| Maire | 1er adjoint | Conseillère communautaire | Titulaire | Délégué titulaire | Membre du bureau | Questeur |
      Président de groupe | Présidente de la commission des finances | Vice-président de la commission mobilités |
      Président de l’office de tourisme de l’agglo | 4e conseiller délégué, sports | Conseiller délégué auprès du président |
      Président de séance | Doyen d’âge | En exercice | Councillor | Vice-présidente du CIAS | Maire délégué de Kerlanou |
      Vice-présidente CCAS | Président de la SPL Val Agglo | Délégué de Plouha | Conseiller, commission eau`,
    substitute: `Suppléant | Conseillère communautaire suppléante | Suppl. | Alternate | Suppléante de Malo Brécourt |
      Maire de Plouha, délégué suppléant | 1er adjoint suppléant`,
    'unclear-president':
      'Président de Grand Lac | Président délégué | Président du conseil départemental | Président (CCAS) | Président au SDIS | Président du CA du port',
    'unclear-vice':
      'Vice-président à la Région | Vice-président départemental | Commission eau : vice-président',
    'unclear-vice 2': '2e vice-président du SDIS',
    warning: `Ancien président | Président d’honneur | Conseiller démissionnaire | Vice-président (décédé) | Remplaçante |
      Membre avec voix consultative | Ex-vice-présidente | Conseiller sortant | Titulaire, suppléant à la CAO | Non réélu |
      Vice-président jusqu’en 2025 | Membre invité | Non-voting member | Titulaire (destitué) |
      Conseiller à titre honorifique | Vice-président suppléant`,
    unknown: `Directrice générale des services | Assistante du vice-président | Conseiller technique | Membre associé |
      Secrétaire de mairie | Secrétaire général | Personnalité qualifiée | Adjoint administratif | Conseiller (parti) | S |
      Directeur général adjoint | Responsable des assemblées | Conseiller de réserve | Représentant de l’État | Membre du personnel`,
  });
});

test('a commune: the mayor presides, and the offices of its grouping count for nothing', () => {
  check('commune', {
    president:
      'Maire | Madame la Maire | Maire d’Exempleville | Mayor | Maire, vice-président de l’agglomération',
    'vice 2':
      '2e adjoint au maire | Deuxième adjointe chargée des écoles | 2ème maire-adjoint | Deputy mayor 2',
    vice: 'Adjointe à la culture',
    member: 'Maire délégué | Conseiller municipal | Vice-président de la communauté de communes',
    warning: 'Maire honoraire',
  });
});
