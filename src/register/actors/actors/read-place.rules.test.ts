import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pointAbroad } from '../places/world-cities.rules.ts';
import { type AddressCells, type PlaceOptions, readPlace, typedCommune } from './read-place.rules.ts';
import { withPlaceColumns } from './town-column.rules.ts';

/** The commune's code or the place abroad, then the remarks. */
function read(cells: AddressCells, options?: PlaceOptions): string {
  const { commune, abroad, remarks } = readPlace(cells, options);
  return [commune?.code, abroad?.city, abroad?.country, ...remarks.map(({ code }) => code)]
    .filter(Boolean)
    .join(' ');
}

function assertTexts(
  field: 'commune' | 'address',
  expected: Record<string, string>,
  options?: PlaceOptions,
): void {
  const found = Object.keys(expected).map((text) => [text, read({ [field]: text }, options)]);
  assert.deepEqual(Object.fromEntries(found), expected);
}

test('an address gives its town', () => {
  assertTexts('address', {
    '3 rue de Lyon, 75012 Paris': '75056',
    '3 rue de Paris, Clermont-Ferrand': '63113',
    '3 RUE DES LILAS ST ETIENNE': '42218',
    '3 rue Saint-Antoine Lyon 3ème': '69123',
    'Tour Alpha\n3 quai Neuf\nCS 70012\n38054 GRENOBLE CEDEX 9\nFrance': '38185',
    '3 allée Verte Valence, Drom F-26000': '26362',
    '3 place Pierre Mendès France, Roissy-en-France': '95527',
    'Valence, Drôme, France': '26362',
    'Grenoble, Rhone-Alpes, France': '38185',
    'Saint-Denis, La Réunion': '97411',
    'Saint-Denis (93)': '93066',
    'Fort de France': '97209',
    'Paris XIe': '75056',
    'Ivry s/ Seine': '94041',
    Rue: '80688',
    '3 rue Haute, Annecy-le-Vieux': '74010 COMMUNE_MERGED',
    '3 rue Haute, Levallois': '92044 COMMUNE_READ_AS',
    '3 rue Haute 38400': '38421 COMMUNE_FROM_POSTCODE',
    France: '',
  });
});

test('a street or a region is no town', () => {
  const texts = [
    '3 route de Nantes',
    '3 rue Saint-Denis',
    '3 rue Gaston Paris',
    '3 rue de Londres',
    '3 avenue d’Italie',
    '3 rue du Faubourg Saint-Denis',
    'Bretagne',
    'Marne-la-Vallée',
    '3 rue de la Défense',
  ];
  assert.equal(read({ address: '3 route de Nantes' }), '');
  assertTexts('commune', Object.fromEntries(texts.map((text) => [text, 'COMMUNE_UNRESOLVED'])));
});

test('a business district counts where it lies', () => {
  assertTexts('commune', {
    'Paris La Défense': '92062 COMMUNE_READ_AS',
    '92925 PARIS LA DEFENSE CEDEX': '92062 COMMUNE_READ_AS',
    '06904 SOPHIA ANTIPOLIS CEDEX': '06152 COMMUNE_READ_AS',
    '78067 ST QUENTIN EN YVELINES CEDEX': '78423 COMMUNE_READ_AS',
    '91940 COURTABŒUF CEDEX': '91692 COMMUNE_READ_AS',
    '77447 MARNE LA VALLEE CEDEX 2': '77083 COMMUNE_READ_AS',
  });
});

test('namesakes are settled by the row, the perimeter, then a far larger population', () => {
  assert.equal(read({ commune: 'Valence' }), 'COMMUNE_AMBIGUOUS');
  assert.equal(read({ commune: 'Valence', department: 'Tarn et Garonne' }), '82186');
  assert.equal(read({ commune: 'Valence', areas: ['Auvergne-Rhône-Alpes'] }), '26362');
  assert.equal(read({ commune: 'Valence', address: '3 rue Haute, 26000' }), '26362');
  assert.equal(read({ commune: 'Montreuil' }, { perimeter: ['85'] }), '85148 COMMUNE_IN_PERIMETER');
  assert.equal(read({ commune: 'Montreuil' }), '93048 COMMUNE_LARGEST');
  assert.equal(typedCommune('Montreuil', '', []), null);
});

test('a postcode gives the commune of a district, but overrules no other town', () => {
  assert.equal(read({ commune: 'Sainte-Clotilde', postcode: '97490' }), '97411 COMMUNE_FROM_POSTCODE');
  assert.equal(typedCommune('Sophia Antipolis', '06560', [])?.name, 'Valbonne');
  assert.equal(typedCommune("Faa'a", '98704', [])?.name, 'Faaa');
  assert.equal(read({ commune: 'Lyon', postcode: '38000' }), 'COMMUNE_UNRESOLVED');
  assert.equal(read({ commune: 'Walldorf', postcode: '69190' }), 'COMMUNE_UNRESOLVED');
});

test('a city abroad is not its French namesake', () => {
  assertTexts('commune', {
    MONTREAL: 'Montréal CA CITY_ABROAD',
    Porto: 'Porto PT CITY_ABROAD',
    'Montréal, Gers': '32290',
    'Vienne, Autriche': 'Vienne AT',
    'Laval, QC': 'Laval CA',
    'Paris, TX 75460': 'Paris (TX) US',
    'Atlanta, Georgia': 'Atlanta US',
    'Lange Str. 5, 13005 Berlin': 'Berlin DE',
    Suisse: 'CH',
    'Londres et Nantes': '44109 COMMUNE_FIRST',
  });
  assertTexts('commune', { Baden: 'CITY_AMBIGUOUS', ESPOO: 'Espoo FI' }, { isInternational: true });
  assert.equal(read({ commune: 'Cologne' }, { perimeter: ['32'] }), '32106');
  assert.equal(read({ commune: 'Valence', postcode: '46001', country: 'ES' }), 'Valence ES');
  assert.equal(read({ address: 'Zorglubweg, Allemagne' }), 'DE');
});

test('a city abroad has one point under all its names, and an unknown one has its country’s', () => {
  assert.deepEqual(pointAbroad('Londres', 'GB'), pointAbroad('London', 'GB'));
  assert.deepEqual(pointAbroad('Boston', 'US')?.centre.map(Math.round), [-71, 42]);
  assert.equal(pointAbroad('Paris (TX)', 'US')?.approximate, false);
  assert.equal(pointAbroad('Zorglub', 'DE')?.approximate, true);
});

test('columns of places are recognised by their values', () => {
  const fieldsOf = (columns: Record<string, readonly string[]>): (string | null)[] => {
    const rows = [0, 1].map((line) => ({
      line,
      cells: Object.values(columns).map((cells) => cells[line] ?? ''),
    }));
    return withPlaceColumns([], Object.keys(columns), rows);
  };
  const towns = ['Nantes', 'Lille'];
  const streets = ['3 rue Haute, Bernin', '4 quai Neuf 44000 Nantes'];
  assert.deepEqual(fieldsOf({ a: ['Bernin', 'Coole'], b: towns, c: ['France', 'Italy'] }), [
    null,
    'commune',
    'country',
  ]);
  assert.deepEqual(fieldsOf({ a: ['Paris', 'Isère'], b: streets }), [null, 'address']);
  assert.deepEqual(fieldsOf({ BillingCity: towns, 'Ville de naissance': towns }), ['commune', null]);
  assert.deepEqual(fieldsOf({ 'Adresse de facturation': streets, hq: towns }), [null, 'commune']);
});
