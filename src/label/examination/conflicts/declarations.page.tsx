import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { formatSiren } from '#sirene/public.ts';
import { idIn } from '../../core/id-param.page.ts';
import { readDeclaration } from '../jury/declaration-form.rules.ts';
import { expertiseWords } from '../jury/experts.messages.ts';
import { juryRefusals } from '../jury/messages.ts';
import { atField, reasonForm } from '../jury/reason-form.page.ts';
import { declareConflict, endDeclaration } from './actions.ts';
import { declarationRefusals, declarationWords } from './messages.ts';
import type { Declared } from './queries.ts';

type Declarer = Parameters<typeof declareConflict>[2];

/** An application that its expert steps aside from; null for the form in which one types a name. */
type Assigned = { readonly assignment: string; readonly named: string } | null;

/** An expert declares on their own page, a team on that of its application. */
function sideOf({ params }: Visit): { by: Declarer; path: string; back: string; named: Said } {
  const { slug } = params;
  if (slug === undefined)
    return {
      by: { side: 'expert' },
      path: '/expertise/conflits',
      back: '/expertise',
      named: declarationWords.tieNamed,
    };
  const path = `/candidatures/${slug}/dossier/recusations`;
  return { by: { side: 'candidate', slug }, path, back: path, named: declarationWords.challengeNamed };
}

/** The answer is the same whoever is named. */
export const declaration = declareForm<Assigned, string, unknown>({
  load: async (visit) => {
    const { text } = await visit.form();
    return text('assignment') ? { assignment: text('assignment'), named: text('named') } : null;
  },
  form: (visit, assigned) => {
    const w = inLang(declarationWords, visit.lang);
    const { path, named } = sideOf(visit);
    const reason: Question = { kind: 'long', name: 'reason', label: w.reason, maxlength: 1500 };
    if (assigned) {
      const { aside, asideMeans, asideNow } = inLang(expertiseWords, visit.lang);
      const button: Button = { label: asideNow, kind: 'danger' };
      return { path, hidden: assigned, folded: aside, intro: asideMeans, questions: [reason], button };
    }
    return {
      path,
      questions: [
        { kind: 'text', name: 'named', label: named[visit.lang], maxlength: 200 },
        { kind: 'number', name: 'siren', label: w.siren, optional: true },
        { ...reason, hint: w.reasonWhy },
      ],
      button: w.declare,
    };
  },
  act: async (visit, _assigned, { form }) => {
    const read = readDeclaration(form.values);
    if (!read.ok) return read;
    return atField('named', await declareConflict(visit.ctx, visit.viewer, sideOf(visit).by, read.value));
  },
  refusals: { ...juryRefusals, ...declarationRefusals },
  back: (visit) => sideOf(visit).back,
});

export const declarationEnd = reasonForm({
  words: {
    folded: declarationWords.takeBack,
    intro: declarationWords.takeBackMeans,
    button: declarationWords.takeBackNow,
  },
  act: (visit, reason) =>
    endDeclaration(visit.ctx, visit.viewer, sideOf(visit).by, { id: idIn(visit.params['id']), reason }),
  refusals: declarationRefusals,
  back: (visit) => sideOf(visit).back,
});

interface Props {
  readonly visit: Visit;
  readonly declared: readonly Declared[];
  /** The heading that fits the page. */
  readonly under: 'h2' | 'h3';
}

/** The declarations made, then the form that adds one. */
export function Declarations({ visit, declared, under: Heading }: Props): VNode {
  const { lang } = visit;
  const w = inLang(declarationWords, lang);
  return (
    <>
      <Heading>{w.declared}</Heading>
      {declared.length === 0 ? (
        <p>{w.noneDeclared}</p>
      ) : (
        <ul class="stack">
          {declared.map((one) => (
            <li key={one.id}>
              <p>
                <strong>{one.named}</strong>
                {one.siren && ` (${formatSiren(one.siren)})`}, {w.since(formatDay(one.at, lang))}
                {one.endedAt && `, ${w.endedOn(formatDay(one.endedAt, lang))}`}
              </p>
              <p>{one.reason}</p>
              {one.endedAt === null && (
                <declarationEnd.Form
                  visit={visit}
                  thing={{ path: `${sideOf(visit).path}/${one.id}/fin` }}
                  about={one.named}
                />
              )}
            </li>
          ))}
        </ul>
      )}
      <declaration.Form visit={visit} thing={null} />
    </>
  );
}
