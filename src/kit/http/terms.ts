// Legal abbreviations and jargon come from hundreds of messages and citations, so they are explained once, on the finished page.
import type { Lang, Said } from '../base/i18n.ts';

/** Every match of a pattern has its `letters`, which are quicker to look for. */
const terms: readonly { readonly letters: string; readonly pattern: RegExp; readonly meaning: Said }[] = [
  {
    letters: 'CGCT',
    pattern: /\bCGCT\b/,
    meaning: {
      fr: 'CGCT\u00a0: code général des collectivités territoriales.',
      en: 'CGCT: the French code of local government law.',
    },
  },
  {
    letters: 'CTES',
    // Not in a name written in capitals.
    pattern: /@CTES\b|(?<![A-Z]{2} )\bACTES\b(?! [A-Z]{2})/,
    meaning: {
      fr: 'ACTES\u00a0: le service de l’État qui transmet les actes à la préfecture.',
      en: 'ACTES: the State’s service for sending resolutions to the préfecture.',
    },
  },
  {
    letters: 'e minimis',
    pattern: /\b[Dd]e minimis\b/,
    meaning: {
      fr: 'De minimis\u00a0: petites aides publiques que l’Union européenne dispense d’autorisation, sous un plafond par entreprise.',
      en: 'De minimis: small public aid that needs no EU approval, up to a ceiling for each company.',
    },
  },
  {
    letters: 'SHA-256',
    pattern: /SHA-256/,
    meaning: {
      fr: 'SHA-256\u00a0: un code de contrôle, ou empreinte, calculé à partir d’un document. Il change dès que le document est modifié.',
      en: 'SHA-256: a check code, or checksum, calculated from a document. It changes as soon as the document does.',
    },
  },
  {
    letters: ' totem',
    // The building, not the command.
    pattern: /\b(?:[Ll]e|[Uu]n|[Tt]he|son|leur|du|au|its|a|bâtiment) totem\b/,
    meaning: {
      fr: 'Un totem est le bâtiment phare où se retrouvent les start-up d’un territoire.',
      en: 'A totem is the flagship building where a territory’s startups meet.',
    },
  },
  {
    letters: 'iquid',
    // The step of a payment, not a company that was wound up.
    pattern: /\bLiquidé(?![a-z])|à liquider\b/,
    meaning: {
      fr: 'Liquidé\u00a0: reconnu comme dû, payé ou non.',
      en: '« Liquidé »: approved as owed, whether paid or not.',
    },
  },
];

const tagAndText = /<(\/?)([\w-]+)[^>"]*(?:"[^"]*"[^>"]*)*>([^<]*)/g;
const unread = new Set(['script', 'style', 'textarea', 'code']);

/** Where the attributes of the first unfolded paragraph with the term begin; `end` if it is only elsewhere; null if it is in no text. */
function placeOf(pattern: RegExp, main: string): number | 'end' | null {
  if (!pattern.test(main)) return null;
  let folds = 0;
  let paragraph: number | null = null;
  let isUsed = false;
  for (const match of main.matchAll(tagAndText)) {
    const [, closing, name = '', text = ''] = match;
    if (name === 'details') folds += closing ? -1 : 1;
    if (name === 'p') paragraph = closing ? null : match.index + '<p'.length;
    if ((!closing && unread.has(name)) || !pattern.test(text)) continue;
    if (folds === 0 && paragraph !== null) return paragraph;
    isUsed = true;
  }
  return isUsed ? 'end' : null;
}

/**
 * Explains each term under the first paragraph that uses it, or else at the foot of the page. The style sheet shows the
 * attribute, so that a quoted or typed text is copied as it was written.
 */
export function withTermsExplained(markup: string, lang: Lang): string {
  const start = markup.indexOf('<main');
  const end = markup.lastIndexOf('</main>');
  if (start === -1) return markup;
  let main = markup.slice(start, end);
  const used = terms.filter(({ letters }) => main.includes(letters));
  if (used.length === 0) return markup;
  for (const { letters, pattern, meaning } of used) {
    const place = placeOf(pattern, main);
    // Far from its word, the building would be taken for this program.
    if (place === null || (place === 'end' && letters === ' totem')) continue;
    const attribute = ` data-term="${meaning[lang]}"`;
    if (place === 'end' || main.startsWith(' data-term=', place)) main += `<p${attribute}></p>`;
    else main = main.slice(0, place) + attribute + main.slice(place);
  }
  return markup.slice(0, start) + main + markup.slice(end);
}
