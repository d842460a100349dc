import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { offered } from '#kit/context/areas.ts';
import { splitScope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { demoAdvice } from '#people/parts.tsx';
import {
  type CompanyItem,
  type CompanySource,
  type CompanyVisit,
  companiesOf,
  companyPath,
  companyVisit,
} from '#register/public.ts';
import { companyPage } from '../core/frame.component.tsx';
import { companyWords } from '../core/messages.ts';
import { homeWords } from './messages.ts';
import { surveyForm } from './survey.page.ts';

/** GET /mon-entreprise: what to do next, what is under way, and what is on offer. */
export function showHome(sources: readonly CompanySource[]): Screen {
  return async (request) => {
    if ((await companiesOf(request.ctx, request.viewer)).length === 0) return showNoCompany(request);
    const visit = await companyVisit(request);
    const { company, lang } = visit;
    // The header is that of the territory in the address.
    const isElsewhere = !company.territory.main && splitScope(visit.address).slug === null;
    if (isElsewhere && visit.request.method === 'GET') return redirect(visit, companyPath(company));
    const read = await Promise.all(sources.map((source) => source(visit)));
    const items = offered(visit.ctx, read.flat()).toSorted((a, b) =>
      (a.due ?? '9').localeCompare(b.due ?? '9'),
    );
    const w = inLang(homeWords, lang);
    const hasGaps = items.some((one) => one.section === 'missing');
    return companyPage(visit, {
      title: companyWords.title[lang],
      body: (
        <>
          {await demoAdvice(visit)}
          <Section visit={visit} name="todo" items={items} empty={hasGaps ? null : w.nothingToDo} />
          <Section visit={visit} name="ongoing" items={items} empty={null} />
          <Section visit={visit} name="open" items={items} empty={hasGaps ? null : w.nothingOpen} />
          <Section visit={visit} name="missing" items={items} empty={null} />
        </>
      ),
    });
  };
}

function showNoCompany(visit: Visit): Response {
  const w = inLang(homeWords, visit.lang);
  return page(visit, {
    title: companyWords.title[visit.lang],
    heading: { lead: w.noCompany },
    body: (
      <>
        <p>{w.howToJoin}</p>
        <p>
          <a class="button" href={visit.href('/acteurs')}>
            {w.search}
          </a>
        </p>
      </>
    ),
  });
}

interface SectionProps {
  readonly visit: CompanyVisit;
  readonly name: CompanyItem['section'];
  readonly items: readonly CompanyItem[];
  /** Null leaves an empty section out. */
  readonly empty: string | null;
}

function Section({ visit, name, items, empty }: SectionProps): VNode | null {
  const own = items.filter((one) => one.section === name);
  if (own.length === 0 && empty === null) return null;
  return (
    <section aria-labelledby={`company-${name}`}>
      <h2 id={`company-${name}`}>{homeWords[name][visit.lang]}</h2>
      {own.length === 0 ? (
        <p class="muted">{empty}</p>
      ) : (
        <ul class="company-rows" data-kind={name}>
          {own.map((item, rank) => (
            <Row key={rank} visit={visit} item={item} isFirst={name === 'todo' && rank === 0} />
          ))}
        </ul>
      )}
    </section>
  );
}

interface RowProps {
  readonly visit: CompanyVisit;
  readonly item: CompanyItem;
  /** It gets the page's one dark button. */
  readonly isFirst: boolean;
}

function Row({ visit, item, isFirst }: RowProps): VNode {
  const { title, details = [], due, path, action, surveyId, posts, image } = item;
  const href = path?.startsWith('/') ? visit.href(path) : path;
  const facts = details.filter(Boolean).join(' · ');
  return (
    <li>
      <div>
        <p class="company-row-title">{href && !action ? <a href={href}>{title}</a> : title}</p>
        {facts && <p class="company-row-details">{facts}</p>}
        {image && <img class="company-row-image" src={visit.href(image.path)} alt={image.alt} />}
        {due && <Deadline visit={visit} day={due} />}
      </div>
      {surveyId && action && (
        <surveyForm.Form
          visit={visit}
          thing={{ own: visit, id: surveyId }}
          about={title}
          button={{ label: action, kind: isFirst ? undefined : 'secondary' }}
        />
      )}
      {href && posts && (
        <form method="post" action={href}>
          <IdempotencyKey visit={visit} />
          {Object.entries(posts).map(([name, value]) => (
            <input key={name} type="hidden" name={name} value={value} />
          ))}
          <button type="submit" class="button" data-kind={isFirst ? undefined : 'secondary'}>
            {action}
            <span class="visually-hidden"> ({title})</span>
          </button>
        </form>
      )}
      {href && action && !posts && (
        <a class="button" data-kind={isFirst ? undefined : 'secondary'} href={href}>
          {action}
          <span class="visually-hidden"> ({title})</span>
        </a>
      )}
    </li>
  );
}

function Deadline({ visit: { ctx, lang }, day }: { visit: Visit; day: string }): VNode {
  const isLate = day < civilDay(ctx.now());
  return (
    <p class="company-row-details">
      <time datetime={day} data-state={isLate ? 'late' : undefined}>
        {homeWords[isLate ? 'late' : 'due'][lang](formatPartialDate(day, lang))}
      </time>
    </p>
  );
}
