import type { JSX } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { StandingNotice } from '#label/parts.tsx';
import type { CandidatureThread } from '#label/public.ts';
import { stepWords, threadWords } from './messages.ts';
import { completeThread } from './queries.ts';
import { type Item, itemsShown, linesBetween, type Step, shortened } from './rules.ts';
import { stepsOf } from './steps.component.ts';

export type ReadLabel = (visit: Visit) => Promise<CandidatureThread>;

/** GET /candidatures/:slug/fil. `readLabel` applies the label's access rules, and stops whoever may not know the candidature. */
export function showThread(readLabel: ReadLabel): Screen {
  return async (visit) => {
    const { lang } = visit;
    const w = inLang(threadWords, lang);
    const label = await readLabel(visit);
    const thread = await completeThread(visit.ctx, label, await visit.site.network?.awardLabels(visit.ctx));
    const { candidature } = thread;
    const steps = stepsOf(thread, lang);
    return page(visit, {
      title: `${w.title} — ${candidature.title[lang]}`,
      description: w.lead,
      crumbs: [
        { path: '/candidatures', label: w.candidatures },
        { path: `/candidatures/${candidature.slug}`, label: candidature.title[lang] },
      ],
      heading: { kicker: candidature.title[lang], text: w.title, lead: w.lead },
      body: (
        <>
          {candidature.standing === 'rehearsal' && <StandingNotice visit={visit} candidature={candidature} />}
          <Picture lang={lang} steps={steps} />
          <Table lang={lang} steps={steps} />
          <ul>
            {hasArea(visit.ctx, 'funding') && (
              <li>
                <a href={visit.href('/financements')}>{w.ledger}</a>
              </li>
            )}
            <li>
              <a href={visit.href(`/journal?sujet=label/candidature/${candidature.id}`)}>{w.journal}</a>
            </li>
            <li>
              <a href={visit.href('/journal/point-de-controle')}>{w.checkpoint}</a>
            </li>
          </ul>
        </>
      ),
    });
  };
}

interface Props {
  readonly lang: Lang;
  readonly steps: readonly Step[];
}

/** Only the lines are SVG. Words are HTML, so that they wrap and keep their size on a phone. */
function Picture({ lang, steps }: Props): JSX.Element {
  return (
    <figure class="trail">
      <ol>
        {steps.map((step, index) => (
          <Column key={step.name} lang={lang} step={step} before={steps[index - 1]} />
        ))}
      </ol>
      <figcaption>
        {[threadWords.legend[lang], ...steps.flatMap((step) => step.note ?? [])].join(' ')}
      </figcaption>
    </figure>
  );
}

function Column({ lang, step, before }: { lang: Lang; step: Step; before: Step | undefined }): JSX.Element {
  const shown = itemsShown(step);
  const others = step.items.length - shown.length;
  const lines = before ? linesBetween(before, step) : [];
  return (
    <li
      data-kind={step.name}
      data-state={before && lines.every((line) => line.dotted) ? 'unlinked' : undefined}
    >
      <h2>
        {stepWords[step.name].name[lang]} <small>{stepWords[step.name].question[lang]}</small>
      </h2>
      {before && (
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {lines.map(({ path, dotted }) => (
            <path key={path} d={path} stroke-dasharray={dotted ? '2 4' : undefined} />
          ))}
        </svg>
      )}
      <ul>
        {shown.map((item) => (
          <li key={item.id}>
            <a href={item.href}>
              <strong>{shortened(item.title)}</strong> <span>{shortened(item.value)}</span>
            </a>
          </li>
        ))}
        {others > 0 && (
          <li>
            <a href={`#etape-${step.name}`}>
              <strong>{threadWords.more[lang](others)}</strong>
            </a>
          </li>
        )}
        {shown.length === 0 && (
          <li>
            <p>{step.empty}</p>
          </li>
        )}
      </ul>
    </li>
  );
}

function Table({ lang, steps }: Props): JSX.Element {
  const w = inLang(threadWords, lang);
  const rows = steps.flatMap((step) =>
    (step.items.length > 0 ? step.items : [null]).map((item: Item | null, index) => ({ step, item, index })),
  );
  return (
    <DataTable
      caption={w.table}
      dense
      rows={rows}
      rowAttributes={({ step, index }) => ({ id: index === 0 ? `etape-${step.name}` : undefined })}
      columns={[
        { head: w.step, cell: ({ step }) => stepWords[step.name].name[lang] },
        {
          head: w.record,
          text: true,
          cell: ({ item }) => (item ? <a href={item.href}>{item.title}</a> : '–'),
        },
        {
          head: w.says,
          text: true,
          cell: ({ step, item }) => (
            <div>
              {item ? item.value : step.empty}
              {item?.details.map((detail) => (
                <div key={detail} class="muted">
                  {detail}
                </div>
              ))}
            </div>
          ),
        },
      ]}
    />
  );
}
