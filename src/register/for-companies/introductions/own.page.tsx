// /mon-entreprise/mises-en-relation

import { hiddenField } from '#kit/fields/field-form.ts';
import { hidden } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import {
  type CompanyVisit,
  companyPath,
  companyPermissions,
  introductionsTab,
} from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { refusingAmong } from '#register/community/shortlist-links/companies.queries.ts';
import { type CompanyPage, companyForms } from './company-forms.page.tsx';
import { introductionWords } from './messages.ts';
import { introductionsSentTo } from './queries.ts';
import { companySideWords } from './request.messages.ts';
import { isForCompany } from './rules.ts';
import { readShows } from './shows.queries.ts';

interface OwnPage extends CompanyPage {
  readonly visit: CompanyVisit;
}

async function load(request: Visit): Promise<OwnPage> {
  const visit = await companyVisit(request);
  const { ctx, company } = visit;
  const rows = (await introductionsSentTo(ctx, company.ids)).filter(isForCompany);
  return {
    visit,
    ctx,
    allowed: hidden(companyPermissions, 'company.read'),
    path: companyPath(company, introductionsTab),
    rows: rows.toSorted((a, b) => Number(a.answer !== null) - Number(b.answer !== null)),
    showOf: await readShows(ctx, rows),
    id: await hiddenField(visit, 'introduction'),
    actorId: company.id,
    email: company.reader.email,
    refusesAll: (await refusingAmong(ctx, [company.id])).size > 0,
    maySetRefusal: company.reader.isManager,
  };
}

const forms = companyForms(load);

export function ownIntroductions(frame: CompanyFrame): { readonly show: Screen; readonly post: Screen } {
  const draw = (_: Visit, thing: OwnPage): Promise<Response> => {
    const { visit, rows, refusesAll } = thing;
    return frame(visit, {
      title: introductionWords.title[visit.lang],
      body: (
        <>
          <h2>{introductionWords.title[visit.lang]}</h2>
          {rows.length === 0 && !refusesAll && <p class="muted">{companySideWords.none[visit.lang]}</p>}
          <forms.Requests visit={visit} thing={thing} />
        </>
      ),
    });
  };
  return { show: async (visit) => draw(visit, await load(visit)), post: forms.postOn(draw) };
}
