import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { SavedAnswer } from '../draft.queries.ts';
import type { EarlierAnswers } from './earlier.queries.ts';
import { editableText } from './rules.ts';
import { AnswerText } from './text.component.tsx';

/** Passages of the last file that the organisation deposited, proposed beside a question. */
export const earlierWords = {
  title: { fr: 'Votre réponse précédente', en: 'Your previous answer' },
  from: {
    fr: (title: string, number: number, day: string) => `${title}, version ${number} déposée le ${day}`,
    en: (title: string, number: number, day: string) => `${title}, version ${number} submitted on ${day}`,
  },
  notAsked: {
    fr: 'Vous n’aviez pas répondu à cette question. Vos autres réponses peuvent vous être utiles.',
    en: 'There was no written answer to this question. Your other answers may be useful.',
  },
  take: { fr: 'Reprendre ce texte', en: 'Use this text' },
  others: {
    fr: (count: number) => (count === 1 ? 'Lire l’autre réponse' : `Lire les ${count} autres réponses`),
    en: (count: number) => (count === 1 ? 'Read the other answer' : `Read the ${count} other answers`),
  },
} as const;

type Props = {
  readonly visit: Visit;
  readonly path: string;
  readonly question: string;
  readonly saved: SavedAnswer | null;
  readonly earlier: EarlierAnswers | null;
};

/** What the organisation wrote last time: to the same question first, then the rest. Taken by a button, and only where nothing is written. */
export function EarlierPassages({ visit, path, question, saved, earlier }: Props) {
  const { lang } = visit;
  const w = inLang(earlierWords, lang);
  if (earlier === null || earlier.answers.length === 0) return null;
  const same = earlier.answers.find((one) => one.question === question);
  const others = earlier.answers.filter((one) => one !== same);
  const images = `/candidatures/${earlier.slug}/depots/${earlier.number}/images`;
  const free = saved === null || saved.text.trim() === '';
  return (
    <div>
      <h4>{w.title}</h4>
      <p>
        <a href={visit.href(`/candidatures/${earlier.slug}/depots/${earlier.number}`)}>
          {w.from(earlier.title[lang], earlier.number, formatDay(earlier.at, lang))}
        </a>
      </p>
      {same ? <AnswerText visit={visit} answer={same} images={images} topHeading={5} /> : <p>{w.notAsked}</p>}
      {same && free && (
        <FormView
          visit={visit}
          declaration={EarlierPassages}
          upload={false}
          spec={{
            path,
            hidden: {
              version: String(saved?.version ?? 0),
              text: same.rich?.text ?? editableText({ text: same.text }),
              ...(same.rich && { reused: 'yes' }),
            },
            button: { label: w.take, kind: 'secondary', name: 'act', value: 'save' },
          }}
        />
      )}
      {others.length > 0 && (
        <details>
          <summary>{w.others(others.length)}</summary>
          {others.map((one) => (
            <article key={one.question}>
              <h5>{one.ask[lang]}</h5>
              <AnswerText visit={visit} answer={one} images={images} topHeading={6} />
            </article>
          ))}
        </details>
      )}
    </div>
  );
}
