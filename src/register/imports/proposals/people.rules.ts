// Whether a file is a list of people: subscribers, guests or members.

import { plainWords } from '#kit/base/text.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { spellsName } from '#kit/imports/person-names.ts';
import { sampleRows } from '#kit/imports/propose.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { isNotName } from '#register/actors/actors/not-names.rules.ts';
import { isDuesColumn } from '../dues/columns.rules.ts';
import { type Reading, samplesIn } from './file-content.rules.ts';
import { shareOf } from './samples.rules.ts';

const organisationHeading =
  /\b(?:start ?ups?|entreprises?|societes?|compan(?:y|ies)|structures?|organi\w+|raison sociale|denomination|etablissement|projet|compte|account|employ\w+|boite|adherent|membre|acteur|libelle|nom|name)\b/;

/** What mailing and ticketing tools say of each person. Their company is only an answer to a question. */
const personalState = /^(?:blocklisted|optin time|approval status|checked in at)$/;

function isAtOwnDomain(email: string, name: string): boolean {
  const domain = email.slice(email.indexOf('@')).toLowerCase();
  return plainWords(name)
    .split(' ')
    .some((word) => word.length > 3 && domain.includes(word));
}

/** Whether most rows are somebody's, with an address or a first name, and too few name an organisation. */
export function looksLikePeople(asActors: Reading): boolean {
  const rows = sampleRows(asActors.sheet, asActors.choices.headerLine);
  const samples = samplesIn(asActors);
  const filled = samples.filter(({ cells }) => cells.length * 2 > rows.length);
  const emails = filled.find(({ cells }) => mostly('email', cells));
  const hasFirstNames = filled.some(({ field }) => field === 'contact_first_name');
  if (filled.some(({ field }) => /^(?:version|slug|siren|siret|figure:)/.test(field ?? ''))) return false;
  if (!emails && !hasFirstNames) return false;
  if (samples.some(({ words }) => personalState.test(words))) return true;
  const names = samples.find(({ field }) => field === 'name');
  const namesOrganisation = ({ cells }: SheetRow): boolean => {
    const [name = '', email = ''] = [cells[names?.index ?? -1], cells[emails?.index ?? -1]];
    // « orvalys.sante@orvalys.example » is a company's address.
    const isOwnAddress = name.includes(' ') && spellsName(email, name) && !isAtOwnDomain(email, name);
    return name !== '' && !isNotName(name) && !isOwnAddress;
  };
  if (filled.some(({ field }) => field === 'website') && (names || samples.some(isDuesColumn))) return false;
  // Beside a first name, a column that no heading calls an organisation's may hold anything.
  const isGuessed = hasFirstNames && names !== undefined && !organisationHeading.test(names.words);
  return isGuessed || shareOf(rows, namesOrganisation) <= (hasFirstNames ? 0.7 : 0.5);
}
