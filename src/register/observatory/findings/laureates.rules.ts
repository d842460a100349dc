// How many of the territory's companies a list of laureates names.
import { sha256 } from '#kit/base/ids.ts';
import { readContent } from '#register/actors/model/inclusion.rules.ts';
import { type Counted, directoryNote, numberText } from './directory.rules.ts';
import type { Finding } from './model/finding.rules.ts';

/** Null unless this reason for inclusion names an award. */
export function laureatesKey(inclusion: string): string | null {
  const read = readContent(inclusion);
  return read?.reason === 'laureate_of' && read.detail
    ? `laureates-${sha256(read.detail).slice(0, 10)}`
    : null;
}

export function laureatesFinding(
  inclusion: string,
  count: number,
  total: number,
  counted: Counted,
): Finding[] {
  const [key, award] = [laureatesKey(inclusion), readContent(inclusion)?.detail];
  if (key === null || count === 0) return [];
  const all = numberText(total);
  return [
    {
      key,
      kind: 'laureates',
      sentence:
        count === 1
          ? {
              fr: '{count} entreprise du territoire est lauréate de {award}',
              en: '{count} local company is a laureate of {award}',
            }
          : {
              fr: '{count} entreprises du territoire sont lauréates de {award}',
              en: '{count} local companies are laureates of {award}',
            },
      values: {
        count: numberText(count),
        total: all,
        award: { fr: `«\u00a0${award}\u00a0»`, en: `“${award}”` },
      },
      claim: String(Math.floor((10 * count) / total)),
      caption: {
        fr: `Parmi les entreprises de l’annuaire qui ont leur siège dans le territoire (${all.fr})`,
        en: `Among the directory’s companies that are based in the territory (${all.en})`,
      },
      picture: { kind: 'dots', count, total },
      caveat: {
        fr: 'C’est un minimum\u00a0: un lauréat absent de l’annuaire n’est pas compté.',
        en: 'This is a minimum: a laureate that is not in the directory is not counted.',
      },
      note: directoryNote(counted, {
        fr: 'Entreprises en activité dont la fiche mentionne cette distinction, avec sa source.',
        en: 'Active companies whose profile gives this award, with its source.',
      }),
      isPublishable: true,
      strength: 40 + 5 * Math.min(count, 8),
    },
  ];
}
