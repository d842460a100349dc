// The boxes of the completeness check, each beside what was filed for it.
import type { VNode } from 'preact';
import { shortened } from '#champions/public.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { FormState } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { AnswerText } from '../../candidature/dossier/answers/text.component.tsx';
import { FigureProof, figureText } from '../../candidature/dossier/figures/figure.component.tsx';
import { pieceAddress } from '../../candidature/dossier/pieces/slots.component.tsx';
import { Blank } from '../../candidature/filing/deposit-content.component.tsx';
import type { CallItem } from '../../model/call-items.rules.ts';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import { checklistWords as w } from './checklist.messages.ts';
import { filledFor, isBlankItem } from './checklist.rules.ts';

const excerptMax = 400;

interface Filed {
  readonly visit: Visit;
  readonly slug: string;
  readonly items: readonly CallItem[];
  readonly content: DepositContent;
}

type ItemProps = Filed & { readonly item: CallItem };

function Answer({ visit, slug, content, item }: ItemProps): VNode | null {
  const { answer, rich } = content.answers.find((one) => one.question === item.key) ?? {};
  if (!answer || !('given' in answer)) return null;
  const images = `/candidatures/${slug}/depots/${content.number}/images`;
  const whole = (
    <AnswerText visit={visit} answer={{ text: answer.given, rich }} images={images} topHeading={3} />
  );
  if (!rich && answer.given.length <= excerptMax) return whole;
  return (
    <>
      <p class="checklist-excerpt" lang="fr">
        {shortened(firstParagraph(answer.given), excerptMax)}
      </p>
      <details>
        <summary>{w.whole[visit.lang]}</summary>
        {whole}
      </details>
    </>
  );
}

function Figure({ visit, content, item }: ItemProps): VNode | null {
  const figure = content.figures.find((one) => one.indicator === item.key)?.figure;
  if (!figure || !('given' in figure)) return null;
  return (
    <>
      <strong>{figureText(figure.given, visit.lang)}</strong>
      <FigureProof visit={visit} figure={figure.given} />
    </>
  );
}

function Files({ visit, slug, content, item }: ItemProps): VNode {
  const piece = content.pieces.find((one) => one.slot === item.key)?.piece;
  return (
    <>
      {(piece && 'given' in piece ? piece.given : []).map(({ id, filename }) => (
        <p key={id}>
          <a href={visit.href(pieceAddress(slug, id))} download={filename} data-turbo="false">
            {filename}
          </a>
        </p>
      ))}
    </>
  );
}

const views = { question: Answer, indicator: Figure, piece: Files, criterion: null };

function Checklist({ state, ...filed }: Filed & { readonly state: FormState }): VNode {
  const { visit, items, content } = filed;
  const ticked = new Set(state.values['item']?.split('\n'));
  return (
    <fieldset class="field checklist" id="item">
      <legend>{w.tick[visit.lang]}</legend>
      {items.map((item, rank) => {
        const id = `item-${rank + 1}`;
        const isBlank = isBlankItem(item, content);
        const View = views[item.kind];
        return (
          <div key={id} class="checklist-row" data-kind={item.kind}>
            <div class="choice">
              <input
                type="checkbox"
                id={id}
                name="item"
                value={item.key}
                checked={ticked.has(item.key)}
                aria-describedby={isBlank ? `${id}-blank` : undefined}
              />
              <label for={id}>{item.name[visit.lang]}</label>
            </div>
            {View && (
              <div>
                {isBlank && (
                  <span class="badge" data-tone="warning" id={`${id}-blank`}>
                    {w.blank[visit.lang]}
                  </span>
                )}
                <View {...filed} item={item} />
                <Blank visit={visit} filled={filledFor(item, content)} />
              </div>
            )}
          </div>
        );
      })}
    </fieldset>
  );
}

/** The questions of `missingField`, with its boxes laid out beside the answers. */
export function besideAnswers(questions: readonly Question[], filed: Filed): Question[] {
  return questions.map((question) =>
    question.kind === 'ticks'
      ? {
          kind: 'custom',
          name: 'checklist',
          label: question.label,
          questions: [question],
          draw: ({ state }) => <Checklist {...filed} state={state} />,
        }
      : question,
  );
}
