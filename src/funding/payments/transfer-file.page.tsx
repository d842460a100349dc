// Replacing a transfer file that holds an order that must not be paid.
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { fundingWords } from '../core/messages.ts';
import type { Order } from '../model/order.rules.ts';
import { owedColumns, whyHeldBack } from './lists.component.tsx';
import { bankRefusals, paymentWords } from './messages.ts';
import { replaceFile } from './orders.actions.ts';
import { paymentCrumbs } from './orders.page.tsx';
import { findPaymentFile, readReplacement } from './queries.ts';
import { FileOrders, newFile, payingEnvelope } from './transfer-file.component.tsx';
import { fileName } from './transfer-file.rules.ts';

export const replaceForm = fieldScreens({
  refusals: bankRefusals,
  load: async (visit) => {
    const hand = actionContextOf(visit);
    const { id, envelopeId } = found(await findPaymentFile(hand, visit.params['id']));
    const envelope = await payingEnvelope(visit, envelopeId);
    const { heldBack, movable } = await readReplacement(visit.ctx, hand, envelope, id);
    return { ...(await newFile(visit, envelope, movable)), id, heldBack };
  },
  fields: () =>
    ask.group({
      seen: ask.hidden(),
      notSent: ask.tick(paymentWords.notSent).check((isTicked) => !isTicked && 'FILE_MAY_BE_SENT'),
    }),
  page: (visit, { id, heldBack, ...file }) => {
    const { lang } = visit;
    const w = inLang(paymentWords, lang);
    const reason = { head: fundingWords.state[lang], cell: (one: Order) => whyHeldBack(one, lang) };
    return {
      title: w.replace,
      lead: worded(paymentWords.replaceLead, { text: fileName(id) }, lang),
      crumbs: paymentCrumbs(lang, file.envelope.standing),
      before: (
        <>
          <FileOrders visit={visit} {...file} />
          <DataTable caption={w.heldBack} columns={[...owedColumns(visit), reason]} rows={heldBack} />
        </>
      ),
      closed: file.orders.length === 0 ? bankRefusals.NOTHING_TO_MOVE[lang] : null,
      hidden: { seen: file.orders.map((one) => one.id).join() },
    };
  },
  act: (visit, { envelope, id }, sent) => replaceFile(actionContextOf(visit), envelope, id, sent),
});
