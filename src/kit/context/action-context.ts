import { civilDay } from '../dates/instant.ts';
import type { Ctx } from './ctx.ts';
import type { Viewer } from './viewer.ts';

/** Who acts or reads, and on which civil day. */
export interface ActionContext {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly today: string;
  /** Where the links in mails lead; null while the example is loaded, which writes to nobody. */
  readonly publicUrl: string | null;
}

type Request = Pick<ActionContext, 'ctx' | 'viewer'> & { readonly site: { readonly publicUrl: string } };

export function actionContextOf({ ctx, viewer, site }: Request): ActionContext {
  return { ctx, viewer, today: civilDay(ctx.now()), publicUrl: site.publicUrl };
}
