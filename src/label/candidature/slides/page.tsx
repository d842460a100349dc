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
import { arrangeForm, loadTalk, pathIn, type TeamTalk } from './forms.page.ts';
import { slideWords } from './messages.ts';
import { coverKey, isOwn, noCouncil, talkMinutes, talkPath, type Way } from './plan.rules.ts';
import { slideNotes, type TalkPart } from './talk.rules.ts';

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
  const buttons = ways.map(
    (way): Button => ({
      label: w[way],
      icon: way === 'up' || way === 'down' ? way : undefined,
      kind: 'secondary',
      name: 'way',
      value: way,
    }),
  );
  const path = pathIn(talk, '/modifier');
  return (
    <div class="talk-tools">
      <a href={visit.href(`${path}${path.includes('?') ? '&' : '?'}cle=${part.key}`)}>
        {w.edit}
        <span class="visually-hidden">, {part.title}</span>
      </a>
      {ways.length > 0 && (
        <arrangeForm.Form
          visit={visit}
          thing={{ ...talk, key: part.key }}
          about={part.title}
          button={buttons}
        />
      )}
    </div>
  );
}

function Card({
  visit,
  talk,
  part,
  drawn,
}: Props & { readonly part: TalkPart; readonly drawn: readonly DrawnSlide[] }): VNode {
  const w = inLang(slideWords, visit.lang);
  const { parts, wholeDeck: deck } = talk;
  const ways = ([part !== parts[1] && 'up', part !== parts.at(-1) && 'down', 'remove'] as const).filter(
    (way) => way !== false,
  );
  return (
    <li id={`diapositive-${part.key}`}>
      <h2 class="visually-hidden" lang="fr">
        {part.title}
      </h2>
      {drawn
        .filter((_, at) => part.slides.some((slide) => slide === deck.slides[at]))
        .map((one, at) => (
          <SlidePicture key={at} drawn={one} />
        ))}
      <details>
        <summary>
          <strong>{w.time(part.minutes)}</strong> {w.notes}
          <span class="visually-hidden">, {part.title}</span>
        </summary>
        <div class="talk-notes" lang="fr">
          {part.slides.map((slide, at) => (
            <SlideText key={at} slide={slide} />
          ))}
          <hr />
          {part.notes.map((text, at) => (
            <p key={at}>{text}</p>
          ))}
        </div>
      </details>
      <Tools visit={visit} talk={talk} part={part} ways={part.key === coverKey ? [] : ways} />
    </li>
  );
}

function Removed({ visit, talk }: Props): VNode | null {
  if (talk.removed.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="retirees">
      <h2 id="retirees">{slideWords.removed[visit.lang]}</h2>
      <ul class="talk-slides">
        {talk.removed.map((part) => (
          <li key={part.key}>
            <p lang="fr">{part.title}</p>
            <Tools
              visit={visit}
              talk={talk}
              part={part}
              ways={isOwn(part.key) ? ['restore', 'delete'] : ['restore']}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The cover and the request depend on who listens. */
function Audiences({ visit, talk: { candidature, councils, council: chosen } }: Props): VNode | null {
  const w = inLang(slideWords, visit.lang);
  if (councils.length === 0) return null;
  return (
    <p class="row">
      {w.audience}
      {[...councils, { id: noCouncil, council: w.otherAudience }].map(({ id, council }) =>
        id === chosen ? (
          <strong key={id}>{council}</strong>
        ) : (
          <a key={id} href={visit.href(talkPath(candidature.slug, '', id))}>
            {council}
          </a>
        ),
      )}
    </p>
  );
}

export async function drawTalk(visit: Visit, talk: TeamTalk): Promise<Response> {
  const w = inLang(slideWords, visit.lang);
  const { candidature, parts, wholeDeck: deck } = talk;
  const minutes = parts.reduce((sum, part) => sum + part.minutes, 0);
  const drawn = await drawSlides(deck, visit.ctx.files);
  const file = (ending: string, label: string, kind?: 'secondary'): VNode => (
    <a class="button" data-kind={kind} data-turbo="false" href={visit.href(pathIn(talk, ending))}>
      {label}
    </a>
  );
  return page(visit, {
    title: w.title,
    crumbs: dossierFrame(visit.lang, candidature).crumbs,
    heading: { lead: w.length(deck.slides.length, minutes, talkMinutes) },
    actions: [
      { path: pathIn(talk, '/ajout'), label: w.add, icon: 'plus' },
      file('.pdf', 'PDF', 'secondary'),
      file('.pptx', w.powerPoint),
    ],
    notice: minutes > talkMinutes && { kind: 'warning', text: w.tooLong(minutes - talkMinutes) },
    body: (
      <>
        <Audiences visit={visit} talk={talk} />
        {![...parts, ...talk.removed].some((part) => part.isFinding) && (
          <Notice kind="info">
            <p>
              {w.noFinding} <a href={visit.href(findingsPath)}>{w.chooseFindings}</a>
            </p>
          </Notice>
        )}
        <ol class="talk-slides">
          {parts.map((part) => (
            <Card key={part.key} visit={visit} talk={talk} part={part} drawn={drawn} />
          ))}
        </ol>
        <Removed visit={visit} talk={talk} />
        <p class="muted">{w.whoReads}</p>
      </>
    ),
  });
}

export const showTalk: Screen = async (visit) => drawTalk(visit, await loadTalk(visit));

export function downloadTalk(format: 'pdf' | 'pptx'): Screen {
  return async (visit) => {
    const talk = await loadTalk(visit);
    const { files, now } = visit.ctx;
    const file = await (format === 'pdf'
      ? renderSlides(talk.wholeDeck, files, now())
      : renderPptx(talk.wholeDeck, slideNotes(talk), files));
    return download(file, `presentation-${talk.candidature.slug}.${format}`, mediaTypes[format]);
  };
}
