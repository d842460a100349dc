import { may } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { reportPermissions } from '../core/permissions.ts';
import { readDrafts, readEditions } from '../core/queries.ts';
import type { Draft, Edition } from '../core/rules.ts';

export interface TeamReports {
  readonly drafts: readonly Draft[];
  readonly editions: readonly Edition[];
  /** Of the report in the address. */
  readonly draft: Draft | undefined;
  readonly lastEdition: Edition | undefined;
}

/** The territory's reports, for its team alone. */
export async function teamReports({ ctx, viewer, params }: Visit): Promise<TeamReports> {
  if (!ctx.territory || !may(viewer, reportPermissions, 'annual_report.manage', ctx.territory.id))
    throw new Stop('NOT_FOUND');
  const [drafts, editions] = [await readDrafts(ctx), await readEditions(ctx)];
  const isAsked = ({ key }: Draft): boolean => String(key) === params['year'];
  return { drafts, editions, draft: drafts.find(isAsked), lastEdition: editions.find(isAsked) };
}
