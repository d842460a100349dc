// Random national lists, and a count of them that shares no code with Totem: it reads INSEE's files itself.
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const communes = require('@etalab/decoupage-administratif/data/communes.json').filter(
  ({ type }) => type === 'commune-actuelle',
);
const epcis = require('@etalab/decoupage-administratif/data/epci.json');
const populations = new Map(communes.map(({ code, population }) => [code, population ?? 0]));
const membersOf = (epci) => epci.membres.map(({ code }) => code);

export function randomFrom(seed) {
  let state = (seed % 2_147_483_646) + 1;
  const below = (end) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % end;
  };
  return { below, pick: (all) => all[below(all.length)] };
}

/** As a list writes each, its postcode and its commune. */
const nantes = [
  ['Nantes', '44000', '44109'],
  ['Saint-Herblain', '44800', '44162'],
  ['Rezé', '44400', '44143'],
];
const saclay = [
  ['Palaiseau', '91120', '91477'],
  ['COURTABOEUF CEDEX', '91940', '91692'],
  ['Versailles', '78000', '78646'],
  ['Antony', '92160', '92002'],
];
const elsewhere = [
  ['Paris', '75002', '75056'],
  ['PARIS LA DEFENSE CEDEX', '92925', '92062'],
  ['Aubervilliers', '93300', '93001'],
  ['Lyon', '69002', '69123'],
  ['Marseille', '13001', '13055'],
  ['Toulouse', '31000', '31555'],
  ['Bordeaux', '33000', '33063'],
  ['Lille', '59000', '59350'],
  ['Rennes', '35000', '35238'],
  ['Strasbourg', '67000', '67482'],
  ['Rouen', '76000', '76540'],
  ['Dijon', '21000', '21231'],
  ['Orléans', '45000', '45234'],
];

export const nantesMetropole = ['244400404'];
export const perimeters = [
  nantesMetropole,
  ['200056232', '247800584'],
  ['200056232', '247800584', '92002'],
  ['244400404', '35238'],
];

function sirenOf(rank) {
  const start = String(99_900_000 + rank);
  const sum = [...start].reduce((all, digit, at) => {
    const value = Number(digit) * (at % 2 === 1 ? 2 : 1);
    return all + (value > 9 ? value - 9 : value);
  }, 0);
  return start + ((10 - (sum % 10)) % 10);
}

function nameOf(rank) {
  const parts = 'bra cle dro fui gan hos jil kor lum mex nia pov qua rit sev tho'.split(' ');
  return `Z${parts[rank % 16]}${parts[Math.floor(rank / 16)]}${parts[(5 * rank + Math.floor(rank / 16)) % 16]}`;
}

/** The first site of each is its head office. One in ten is a namesake of the one before, with its own SIREN. */
export function randomCompanies(seed) {
  const { below, pick } = randomFrom(seed);
  const anywhere = [...nantes, ...saclay, ...elsewhere];
  return Array.from({ length: 200 }, (_, rank) => {
    const head = rank < 130 ? elsewhere[rank % 13] : pick(rank % 2 === 0 ? nantes : saclay);
    const branches = Array.from({ length: Math.max(0, below(8) - 5) }, () => pick(pick([nantes, anywhere])));
    return {
      name: nameOf(rank % 10 === 9 ? rank - 1 : rank),
      siren: sirenOf(rank),
      sites: [head, ...branches],
      isClosed: below(12) === 0,
      isRobotics: below(rank < 130 ? 20 : 2) === 0,
      euros: below(8) === 0 ? 10_000 : 1_000 * (100 + below(20_000)),
    };
  });
}

/** A row for each site, in a random order, and a row of totals. */
export function listOf(companies, seed) {
  const { below } = randomFrom(seed);
  const rows = companies.flatMap(({ name, siren, sites, isClosed, isRobotics, euros }) =>
    sites.map(([town, postcode], at) => {
      const cells = [name, siren, town, postcode, at === 0 ? 'oui' : 'non', isClosed ? '2020' : ''];
      return [below(1e6), [...cells, isRobotics ? 'robotics' : 'health', euros].join(';')];
    }),
  );
  return [
    'Nom;SIREN;Ville;Code postal;Siège;Date de fermeture;Secteur;Total levé (€)',
    ...rows.sort(([a], [b]) => a - b).map(([, row]) => row),
    `Total;;;;;;;${companies.reduce((sum, { euros }) => sum + euros, 0)}`,
  ].join('\n');
}

function figuresOf(companies, codes) {
  const inside = new Set(codes);
  const active = companies.filter(({ isClosed }) => !isClosed);
  const here = active.filter(({ sites }) => sites.some(([, , code]) => inside.has(code)));
  const funded = active.filter(({ sites, euros }) => inside.has(sites[0][2]) && euros > 10_000);
  const population = codes.reduce((sum, code) => sum + populations.get(code), 0);
  const cents = funded.reduce((sum, { euros }) => sum + 100 * euros, 0);
  return {
    companies: here.length,
    density: (100_000 * here.length) / population,
    'funds-all': cents,
    'funds-all-density': cents / population,
    robotics: here.filter(({ isRobotics }) => isRobotics).length,
    amounts: funded.map(({ euros }) => 100 * euros).sort((a, b) => b - a),
  };
}

/** The territory's figures, and those of the other EPCI of over 400,000 inhabitants. Amounts of €10,000 are unknown. */
export function separateCount(companies, perimeter) {
  const inside = perimeter.flatMap((code) => {
    const epci = epcis.find((one) => one.code === code);
    return epci ? membersOf(epci) : code;
  });
  const group = epcis
    .map(membersOf)
    .filter((codes) => codes.reduce((sum, code) => sum + populations.get(code), 0) >= 400_000)
    .map((codes) => codes.filter((code) => !inside.includes(code)))
    .filter((codes) => codes.length > 0);
  return { own: figuresOf(companies, inside), group: group.map((codes) => figuresOf(companies, codes)) };
}
