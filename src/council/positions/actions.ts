import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { Deliberation, NamedSource } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { lastPositions } from './queries.ts';
import { noPosition, type StatedPosition } from './rules.ts';

const source: NamedSource = { title: 'Relevé du secrétariat de l’assemblée', url: '' };

/** `positions` follows the order of `groups`. Each one that changed gets a row, which replaces the earlier one. */
export function savePositions(
  ctx: Ctx,
  deliberation: Deliberation,
  groups: SittingNow['groups'],
  { values, key }: Submitted<{ readonly positions: readonly StatedPosition[] }>,
): Promise<Result<null, Repeated>> {
  const at = ctx.now();
  return runAction<null, never>(ctx, {
    allowed: those(deliberationPermissions, 'deliberation.complete'),
    once: key,
    work: async (tx) => {
      await lockRegister(tx, deliberation.assembly.id);
      const stored = await lastPositions(tx, deliberation.id);
      for (const [index, group] of groups.entries()) {
        const { position, publicMoney } = values.positions[index] ?? noPosition;
        const before = stored.get(group.id) ?? { ...noPosition, id: null };
        if (before.position === position && before.publicMoney === publicMoney) continue;
        await tx
          .withTables<DeliberationTables>()
          .insertInto('council.group_position')
          .values({
            id: newId(at),
            deliberation_id: deliberation.id,
            rank: index + 1,
            group_id: group.id,
            group_name: group.name,
            position: position ?? 'not_mentioned',
            objection: publicMoney ? 'public_money' : null,
            mark: 'S',
            source: JSON.stringify(source),
            replaces: before.id,
            at,
          })
          .execute();
      }
      return ok(null);
    },
    events: { event: 'deliberation.positions_saved', subject: `council/deliberation/${deliberation.id}` },
  });
}
