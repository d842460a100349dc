import { counted } from '#kit/base/grammar.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { isOffer, type MonthlyLine, topics } from './rules.ts';

export const monthlyWords = {
  subject: {
    fr: (territory: string, companies: string) => `${territory} : ce mois-ci pour ${companies}`,
    en: (territory: string, companies: string) => `${territory}: this month for ${companies}`,
  },
  introductions: { fr: 'Mises en relation', en: 'Introductions' },
  calls: { fr: 'Nouveaux appels', en: 'New calls' },
  events: { fr: 'Prochains événements', en: 'Upcoming events' },
  gaps: { fr: 'Ce qui manque à votre page', en: 'What your page lacks' },
  waiting: {
    fr: (count: number) => `${counted(count, 'fr', 'demande')} en attente de votre réponse`,
    en: (count: number) => `${counted(count, 'en', 'request')} waiting for your answer`,
  },
  until: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `until ${day}` },
  why: {
    fr: 'Vous recevez ce message une fois par mois au plus, car vous avez accès à « Mon entreprise ».',
    en: 'You get this message at most once a month, because you have access to “My company”.',
  },
} as const;

interface Writing {
  readonly lang: Lang;
  readonly publicUrl: string;
  readonly territory: ListedCompany['territory'];
  readonly companyNames: readonly string[];
}

export function monthlyMail(
  lines: readonly MonthlyLine[],
  { lang, publicUrl, territory, companyNames }: Writing,
): MailText {
  const w = inLang(monthlyWords, lang);
  const urlOf = (path: string): string =>
    path.startsWith('/') ? publicUrl + addressIn(lang, scopedPath('territory', territory, path)) : path;
  const textOf = (line: MonthlyLine): string => {
    const { title, details = [], due, company } = line;
    const owner = companyNames.length > 1 && !isOffer(line) && company.name;
    return `- ${[title, owner, ...details, due && w.until(formatPartialDate(due, lang))].filter(Boolean).join(' · ')}`;
  };
  const sections = topics.flatMap((topic) => {
    const own = lines.filter((line) => line.topic === topic);
    const byPage = Map.groupBy(own, ({ path = '' }) => path.replace(/#.*/, ''));
    const entries = [...byPage].flatMap(([path, same]) => [...same.map(textOf), urlOf(path)]);
    return own.length === 0 ? [] : [w[topic], ...entries].join('\n');
  });
  return {
    subject: w.subject(territory.name, companyNames.join(', ')).slice(0, 150).toWellFormed(),
    body: [...sections, `-- \n${territory.name}\n${w.why}`].join('\n\n'),
  };
}
