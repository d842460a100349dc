// The team's page of the talk, and its two files.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPptx } from '#kit/pdf/pptx.ts';
import type { DrawnSlide } from '#kit/pdf/slide-layout.ts';
import { drawSlides } from '#kit/pdf/slide-layout.ts';
import { renderSlides } from '#kit/pdf/slides-pdf.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { SlidePicture, SlideText } from '#kit/ui/slide/slide.tsx';
import { findingsPath } from '#register/public.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { planPath } from '../plan/paths.rules.ts';
import type { ShownPart } from './deck.component.ts';
import { arrangeForm, loadTalk, pathIn, type TeamTalk } from './forms.page.ts';
import { planPartNames, slideWords } from './messages.ts';
import { coverKey, isOwn, noCouncil, talkMinutes, type Way } from './plan.rules.ts';
import type { TalkPart } from './talk.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly talk: TeamTalk;
}

function Tools({
  visit,
  talk,
  part,
  ways,
}: Props & { readonly part: TalkPart; readonly ways: readonly Way[] }): VNode {
  const w = inLang(slideWords, visit.lang);
  const isIncluded = !talk.others.includes(part);
  const buttons = ways.map(
    (way): Button => ({
      label: isIncluded ? w[way] : w.include,
      icon: way === 'up' || way === 'down' ? way : undefined,
      kind: 'secondary',
      name: 'way',
      value: way,
    }),
  );
  return (
    <div class="talk-tools">
      {isIncluded && (
        <a href={visit.href(pathIn(talk, '/modifier', part.key))}>
          {w.edit}
          <span class="visually-hidden">, {part.slide.title}</span>
        </a>
      )}
      {ways.length > 0 && (
        <arrangeForm.Form
          visit={visit}
          thing={{ ...talk, key: part.key }}
          about={part.slide.title}
          button={buttons}
        />
      )}
    </div>
  );
}

interface CardProps extends Props {
  readonly part: ShownPart;
  readonly drawn: readonly DrawnSlide[];
}

function Card({ visit, talk, part, drawn }: CardProps): VNode {
  const w = inLang(slideWords, visit.lang);
  const { key, minutes, slide } = part;
  const group = talk.keys.groups.find((keys) => keys.includes(key))?.filter((one) => one !== coverKey) ?? [];
  const ways = ([key !== group[0] && 'up', key !== group.at(-1) && 'down', 'remove'] as const).filter(
    (way) => way !== false,
  );
  const Heading = minutes > 0 ? 'h2' : 'h3';
  return (
    <li id={`diapositive-${key}`}>
      <Heading class="visually-hidden" lang={talk.lang}>
        {slide.title}
      </Heading>
      {drawn
        .filter((_, at) => part.slides.some((one) => one === talk.deck.slides[at]))
        .map((one, at) => (
          <SlidePicture key={at} drawn={one} />
        ))}
      {part.isStale && <Notice kind="warning" text={w.stale} />}
      <details>
        <summary>
          {minutes > 0 && <strong>{w.time(minutes)}</strong>} {w.notes}
          <span class="visually-hidden">, {slide.title}</span>
        </summary>
        <div class="talk-notes" lang={talk.lang}>
          <SlideText slide={slide} lang={talk.lang} />
          <hr />
          <p>{part.notes}</p>
        </div>
      </details>
      <Tools visit={visit} talk={talk} part={part} ways={key === coverKey ? [] : ways} />
    </li>
  );
}

function Removed({ visit, talk }: Props): VNode | null {
  const w = inLang(slideWords, visit.lang);
  if (talk.removed.length === 0) return null;
  const waysOf = ({ key, isGone }: TalkPart): Way[] => {
    if (isGone) return ['delete'];
    return isOwn(key) ? ['restore', 'delete'] : ['restore'];
  };
  return (
    <section class="stack" data-gap="small" aria-labelledby="retirees">
      <h2 id="retirees">{w.removed}</h2>
      <ul class="talk-slides">
        {talk.removed.map((part) => (
          <li key={part.key}>
            <p lang={talk.lang}>{part.slide.title}</p>
            {part.isGone && <p>{w.gone}</p>}
            {[part.planned.notes, part.planned.en?.notes].filter(Boolean).map((notes) => (
              <p key={notes} class="talk-notes muted">
                {notes}
              </p>
            ))}
            <Tools visit={visit} talk={talk} part={part} ways={waysOf(part)} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Others({ visit, talk }: Props): VNode | null {
  const w = inLang(slideWords, visit.lang);
  if (talk.others.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="autres">
      <h2 id="autres">{w.others}</h2>
      <p class="muted">{w.othersHint}</p>
      <ul class="talk-slides">
        {talk.others.map((part) => (
          <li key={part.key}>
            <p lang={talk.lang}>{part.slide.title}</p>
            <Tools visit={visit} talk={talk} part={part} ways={['restore']} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The cover and the request depend on who listens. */
function Versions({ visit, talk }: Props): VNode {
  const w = inLang(slideWords, visit.lang);
  const link = (label: string, other: TeamTalk): VNode =>
    pathIn(other) === pathIn(talk) ? (
      <strong>{label}</strong>
    ) : (
      <a href={visit.href(pathIn(other))}>{label}</a>
    );
  const audiences = [...talk.councils, { id: noCouncil, council: w.otherAudience }];
  return (
    <>
      {audiences.length > 1 && (
        <p class="row">
          {w.audience}
          {audiences.map(({ id, council }) => link(council, { ...talk, council: id }))}
        </p>
      )}
      <p class="row">
        {w.language}
        {link(w.french, { ...talk, lang: 'fr' })}
        {link(w.english, { ...talk, lang: 'en' })}
      </p>
    </>
  );
}

/** A project may have no building, so none is asked for. */
function Missing({ visit: { lang, href }, talk: { candidature, plan, proposals } }: Props): VNode | null {
  const w = inLang(slideWords, lang);
  const lacking = (['ambition', 'actions', 'funding', 'posts'] as const)
    .filter((name) => plan[name].length === 0)
    .map((name) => planPartNames[name][lang]);
  const hasFinding = proposals.some((one) => one.isFinding);
  if (lacking.length === 0 && hasFinding) return null;
  return (
    <Notice kind="info">
      {lacking.length > 0 && (
        <p>
          {w.lacks(lacking.join(', '))} <a href={href(planPath(candidature.slug))}>{w.completePlan}</a>
        </p>
      )}
      {!hasFinding && (
        <p>
          {w.noFinding} <a href={href(findingsPath)}>{w.chooseFindings}</a>
        </p>
      )}
    </Notice>
  );
}

export async function drawTalk(visit: Visit, talk: TeamTalk): Promise<Response> {
  const w = inLang(slideWords, visit.lang);
  const { candidature, parts, deck } = talk;
  const minutesOf = (some: readonly TalkPart[]): number => some.reduce((sum, part) => sum + part.minutes, 0);
  const minutes = minutesOf(parts);
  const onProject = minutesOf(parts.filter((part) => part.isOnProject));
  const forQuestions = parts.filter((part) => part.minutes === 0);
  const drawn = await drawSlides(deck, visit.ctx.files);
  const cards = (some: readonly ShownPart[]): VNode => (
    <ol class="talk-slides">
      {some.map((part) => (
        <Card key={part.key} visit={visit} talk={talk} part={part} drawn={drawn} />
      ))}
    </ol>
  );
  const file = (ending: string, label: string, kind?: 'secondary'): VNode => (
    <a class="button" data-kind={kind} data-turbo="false" href={visit.href(pathIn(talk, ending))}>
      {label}
    </a>
  );
  const count = deck.slides.filter((slide) => !slide.isAnnex).length;
  return page(visit, {
    title: w.title,
    crumbs: dossierFrame(visit.lang, candidature).crumbs,
    heading: { lead: w.length(count, minutes, talkMinutes, onProject) },
    actions: [
      { path: pathIn(talk, '/ajout'), label: w.add, icon: 'plus' },
      file('.pdf', 'PDF', 'secondary'),
      file('.pptx', w.powerPoint),
    ],
    notice: minutes > talkMinutes && { kind: 'warning', text: w.tooLong(minutes - talkMinutes) },
    body: (
      <>
        <Versions visit={visit} talk={talk} />
        {talk.lang === 'en' && <Notice kind="info" text={w.staysFrench} />}
        <Missing visit={visit} talk={talk} />
        {cards(parts.filter((part) => part.minutes > 0))}
        {forQuestions.length > 0 && (
          <section class="stack" data-gap="small" aria-labelledby="questions">
            <h2 id="questions">{w.forQuestions}</h2>
            {cards(forQuestions)}
          </section>
        )}
        <Others visit={visit} talk={talk} />
        <Removed visit={visit} talk={talk} />
        <p class="muted">{w.whoReads}</p>
      </>
    ),
  });
}

export const showTalk: Screen = async (visit) => drawTalk(visit, await loadTalk(visit));

export function downloadTalk(format: 'pdf' | 'pptx'): Screen {
  return async (visit) => {
    const talk = await loadTalk(visit, 'file');
    const { files, now } = visit.ctx;
    const notes = talk.parts.flatMap((part) => part.slides.map(() => part.notes));
    const file = await (format === 'pdf'
      ? renderSlides(talk.deck, files, now())
      : renderPptx(talk.deck, notes, files));
    return download(
      file,
      `presentation-${talk.candidature.slug}${talk.lang === 'en' ? '-en' : ''}.${format}`,
      mediaTypes[format],
    );
  };
}
