// The slides that quote the dossier's answers, and the last slide, which recalls them.
import type { Slide } from '#kit/pdf/slides.ts';
import { type AnswerOnSubjects, proseOn, sentencesOf } from '../../model/answer-subjects.rules.ts';
import type { Proposal } from './proposals.rules.ts';

const topics = { project: 'Le projet', governance: 'La gouvernance', budget: 'Le budget' } as const;
const [titleMax, sentenceMax, sentencesMax] = [130, 190, 3];

/** An amount, a share, an area, or a count with its noun. A year, a day and a duration are none. */
const quantity =
  /(?<![\p{L}\d.,-]|\d\s)(?!(?:19|20)\d\d\b)(?:\d+(?:\s\d{3})*(?:,\d+)?\s?(?:(?:k|M|Md)?€|%|m²|milli(?:on|ard)s? d[’']euros)|(?:\d+(?:\s\d{3})*|deux|trois|quatre|cinq|six|sept|huit|dix|douze|quinze|vingt|trente|quarante|cinquante)\s(?!(?:ans|mois|fois|jours|heures|mars|dans|après|sans|vers|sous|depuis|mais|plus|\p{L}es|milli\p{L}+)\s?(?!\p{L}))(?:start-up|\p{L}{3,}[sx])(?![\p{L}-]))/iu;

/** Out of its paragraph, it would not say what it is about. */
const dependent = /^(?:Ils?|Elles?|Ce(?:la|ci|t|tte|s)?|Cel(?:ui|les?)|Ceux|Chacune?|Leurs?)[ -]/;

/** An answer's first sentence is the claim. Under it come its sentences with a figure, or else its paragraphs' first ones, or the next ones. None is cut. */
export function excerptProposals(answers: readonly AnswerOnSubjects[]): Proposal[] {
  return (['project', 'governance', 'budget'] as const).flatMap((key) => {
    const paragraphs = proseOn(answers, key).map(sentencesOf);
    const [first = '', ...next] = paragraphs.flat();
    const isClaim = first.length <= titleMax;
    const rest = (isClaim ? next : [first, ...next]).filter(
      (one) => one.length <= sentenceMax && !dependent.test(one),
    );
    if (rest.length === 0) return [];
    const counted = rest.flatMap((note) => {
      const label = quantity.exec(note)?.[0];
      return label ? { label: label.replace(/^\p{L}/u, (one) => one.toUpperCase()), note, names: [] } : [];
    });
    const leads = rest.filter((one) => paragraphs.some(([lead]) => lead === one));
    const words = {
      title: isClaim ? first.replace(/\.$/, '') : topics[key],
      source: `${topics[key]}\u00a0: extraits du dossier de candidature.`,
    };
    const slide: Slide =
      counted.length > 1 && counted.some(({ label }) => /\d/.test(label))
        ? { ...words, kind: 'bands', items: counted.slice(0, sentencesMax) }
        : {
            ...words,
            kind: 'points',
            items: (leads.length >= sentencesMax ? leads : rest).slice(0, sentencesMax),
          };
    return { key, slides: [slide], minutes: 1, notes: [], isExcerpt: true, topic: topics[key] };
  });
}

const reasonsMax = 5;

/** The request over the claims of the slides that the team kept, one for each topic. Its terms go under them. */
export function withReasons(request: Slide, parts: readonly Proposal[]): Slide {
  const reasons = [...Map.groupBy(parts, ({ topic }) => topic)].flatMap(([label, [part]]) => {
    const note = part?.slides[0]?.title;
    return label && note && note !== label ? { label, note, names: [] } : [];
  });
  if (request.kind !== 'request' || reasons.length < 2) return request;
  const { title, source, items } = request;
  return { kind: 'bands', title, source, items: reasons.slice(0, reasonsMax), remark: items.join(' · ') };
}
