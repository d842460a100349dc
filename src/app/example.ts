import { loadChampionsExample } from '#champions/example/example.ts';
import { loadCompanyExample } from '#company/example/example.ts';
import { loadCouncilExample, loadDeliberationExample } from '#council/example/council.example.ts';
import { loadEvidenceExample } from '#evidence/example/example.ts';
import { loadFundingExample, loadFundingFactsExample } from '#funding/example/example.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { loadLabelExample } from '#label/example/example.ts';
import { loadNetworkExample } from '#network/example/example.ts';
import { loadCallExample } from '#outreach/example/call.example.ts';
import { loadOutreachExample } from '#outreach/example/example.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { loadLogosExample } from '#register/actors/logos/logos.example.ts';
import { loadRegisterExample } from '#register/directory/example/actors.example.ts';
import { loadCompaniesExample } from '#register/directory/example/companies.example.ts';
import { loadContoursExample } from '#register/directory/example/contours.example.ts';
import { loadFiguresExample } from '#register/directory/example/figures.example.ts';
import { keepExampleFindings } from '#register/directory/example/findings.example.ts';
import { loadSiteExample } from '#site/example/example.ts';

/** A part of the example: loads its rows through the journal, and does nothing when they are already there. */
export type ExampleLoader = (ctx: Ctx) => Promise<number>;

const parts: readonly { readonly name: string; readonly load: ExampleLoader }[] = [
  { name: 'people', load: loadPeopleExample },
  { name: 'evidence', load: loadEvidenceExample },
  { name: 'register', load: loadRegisterExample },
  { name: 'communes', load: loadContoursExample },
  { name: 'figures', load: loadFiguresExample },
  { name: 'companies', load: loadCompaniesExample },
  { name: 'logos', load: loadLogosExample },
  { name: 'label', load: loadLabelExample },
  { name: 'champions', load: loadChampionsExample },
  { name: 'council', load: loadCouncilExample },
  { name: 'deliberations', load: loadDeliberationExample },
  { name: 'funding-facts', load: loadFundingFactsExample },
  { name: 'funding', load: loadFundingExample },
  { name: 'outreach', load: loadOutreachExample },
  { name: 'call', load: loadCallExample },
  { name: 'network', load: loadNetworkExample },
  { name: 'company', load: loadCompanyExample },
  { name: 'site', load: (ctx) => loadSiteExample(ctx, keepExampleFindings) },
];

/** Loads the Grenoble example, part by part, telling how many rows each brought. Loading twice changes nothing. */
export async function loadExample(ctx: Ctx, tell: (part: string, rows: number) => void): Promise<void> {
  for (const part of parts) tell(part.name, await part.load(ctx));
}
