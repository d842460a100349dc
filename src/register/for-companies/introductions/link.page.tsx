// /territoire/mise-en-relation/:token: a company's page for one request, or else the visitor's.

import { hiddenField } from '#kit/fields/field-form.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { type CompanyPage, companyForms } from './company-forms.page.tsx';
import { openLink } from './queries.ts';
import { companySideWords, requestWords } from './request.messages.ts';
import { isForCompany } from './rules.ts';
import { readShows } from './shows.queries.ts';
import { personalHeaders } from './status.component.tsx';
import { postVisitorLink, showVisitorLink } from './visitor.page.tsx';

interface LinkPage extends CompanyPage {
  readonly company: string;
}

async function load(visit: Visit): Promise<LinkPage> {
  const link = await openLink(visit.ctx, visit.params['token'] ?? '');
  const { row, email } = found(link?.side === 'company' ? link : null);
  return {
    ctx: { ...visit.ctx, author: { kind: 'link', id: row.id, mandateId: null } },
    allowed: everybody(),
    path: visit.path,
    rows: [row].filter(isForCompany),
    showOf: await readShows(visit.ctx, [row]),
    id: await hiddenField(visit, 'introduction'),
    actorId: row.actorId,
    company: row.company,
    email,
    refusesAll: row.refusesAll,
    maySetRefusal: true,
  };
}

const forms = companyForms(load);

function draw(visit: Visit, thing: LinkPage): Response {
  return page(visit, {
    title: companySideWords.linkTitle[visit.lang],
    heading: { kicker: thing.company },
    layout: 'company page',
    headers: personalHeaders,
    body: (
      <>
        {thing.rows.length === 0 && <Notice kind="info" text={companySideWords.closed[visit.lang]} />}
        <forms.Requests visit={visit} thing={thing} />
      </>
    ),
  });
}

function bySide(visitor: Screen, company: Screen): Screen {
  return async (visit) => {
    const link = await openLink(visit.ctx, visit.params['token'] ?? '');
    if (!link) throw new Stop('NOT_FOUND', requestWords.linkGone);
    return (link.side === 'visitor' ? visitor : company)(visit);
  };
}

export const showLink: Screen = bySide(showVisitorLink, async (visit) => draw(visit, await load(visit)));

export const postLink: Screen = bySide(postVisitorLink, forms.postOn(draw));
