// How many companies come from a laboratory, went through an accelerator, or have a large partner.

import { type Counted, directoryNote, numberText, shareText } from './directory.rules.ts';
import type { Finding } from './model/finding.rules.ts';

const ties = {
  research: {
    fr: 'sont issues d’un laboratoire ou d’une école',
    en: 'were spun off from a laboratory or a university',
  },
  accelerator: {
    fr: 'sont passées par un incubateur ou un accélérateur',
    en: 'went through an incubator or an accelerator',
  },
  partner: {
    fr: 'ont pour partenaire une grande entreprise ou une ETI',
    en: 'have a large or mid-size company as a partner',
  },
} as const;

const companiesMin = 3;

export function cooperationFinding(
  tie: keyof typeof ties,
  count: number,
  total: number,
  counted: Counted,
): Finding[] {
  if (count < companiesMin) return [];
  const [share, all] = [shareText(count / total), numberText(total)];
  return [
    {
      key: `cooperation-${tie}`,
      kind: 'cooperation',
      sentence: { fr: `{count} entreprises ${ties[tie].fr}`, en: `{count} companies ${ties[tie].en}` },
      values: { count: numberText(count), total: all, share },
      claim: String(Math.floor((10 * count) / total)),
      caption: {
        fr: `Soit ${share.fr} des ${all.fr} entreprises ${counted.only === 'real' ? 'réelles ' : ''}de l’annuaire dans le territoire`,
        en: `That is ${share.en} of the directory’s ${all.en} ${counted.only === 'real' ? 'real ' : ''}companies in the territory`,
      },
      picture: { kind: 'dots', count, total },
      caveat:
        count < total
          ? {
              fr: 'C’est un minimum\u00a0: seuls les liens connus sont comptés.',
              en: 'This is a minimum: only known links are counted.',
            }
          : null,
      note: directoryNote(counted, {
        fr: 'Entreprises en activité qui ont un tel lien avec une organisation de l’annuaire, où qu’elle soit. Chacune compte une fois.',
        en: 'Active companies that have such a link with an organisation in the directory, wherever it is. Each counts once.',
      }),
      isPublishable: true,
      strength: 20 + Math.round((50 * count) / total),
    },
  ];
}
