import type { XmlNode } from 'libxml2-wasm';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { mapWithPauses } from '#kit/base/sequence.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Objection, Particulars } from '#kit/http/objection.ts';
import { balanceFault, endToEndIdOf, joinLabel, type Movement, type Statement } from './statement.rules.ts';

export type CamtRefusal =
  'NOT_XML' | 'HAS_DOCTYPE' | 'NOT_CAMT' | 'UNREADABLE' | 'AMOUNT_CURRENCY' | 'OUT_OF_BALANCE';

/** The elements read here have kept their names since version 02. */
const camt053 = /^urn:iso:std:iso:20022:tech:xsd:camt\.053\.001\.(0[2-9]|[1-9]\d)$/;

/** The statements of an ISO 20022 camt.053 file, version 02 or later, with their booked movements. */
export async function readCamt053(bytes: Uint8Array): Promise<Result<Statement[], Objection<CamtRefusal>>> {
  // Loading it compiles WebAssembly: not at each start of the program.
  const { XmlDocument, XmlElement, XmlParseError, ParseOption } = await import('libxml2-wasm');
  try {
    // XML allows no blank line before its declaration, but files have them.
    const start = bytes.findIndex((byte) => ![0x09, 0x0a, 0x0d, 0x20].includes(byte));
    using document = XmlDocument.fromBuffer(bytes.subarray(Math.max(0, start)), {
      option: ParseOption.XML_PARSE_NO_XXE,
    });
    using doctype = document.dtd;
    if (doctype) return refuse({ field: 'files', code: 'HAS_DOCTYPE' });
    const read = new CamtReader();
    // The message may be wrapped, with a header beside it.
    const messages = await mapWithPauses(document.find('//*[local-name()="BkToCstmrStmt"]'), (one) =>
      one instanceof XmlElement && camt053.test(one.namespaceUri) ? read.message(one, one.namespaceUri) : [],
    );
    const statements = messages.flat();
    if (statements.length === 0) return refuse({ field: 'files', code: 'NOT_CAMT' });
    return read.faults.size > 0 ? refuse(...read.faults.values()) : ok(statements);
  } catch (error) {
    if (error instanceof XmlParseError) return refuse({ field: 'files', code: 'NOT_XML' });
    throw error;
  }
}

/** Like `FormReader`: what is at fault gives a stand-in, and reading goes on. Each fault is said once. */
class CamtReader {
  readonly faults = new Map<string, Objection<CamtRefusal>>();
  #namespace = '';

  message(node: XmlNode, namespace: string): Promise<Statement[]> {
    this.#namespace = namespace;
    return mapWithPauses(this.all(node, 'n:Stmt'), (one) => this.statement(one));
  }

  all(node: XmlNode, path: string): XmlNode[] {
    return node.find(path, { n: this.#namespace });
  }

  async statement(node: XmlNode): Promise<Statement> {
    const balance = (code: string) => `n:Bal[n:Tp/n:CdOrPrtry/n:Cd="${code}"]`;
    const signed = (code: string) =>
      this.#cents(node, `${balance(code)}/n:Amt`) * this.#sign(node, `${balance(code)}/n:CdtDbtInd`);
    const entries = this.all(node, 'n:Ntry[normalize-space(n:Sts)="BOOK"]');
    const statement = {
      reference: this.#required(node, 'n:Id', /./),
      iban: this.#required(node, 'n:Acct/n:Id/n:IBAN', /^\w+$/).toUpperCase(),
      closesOn: this.#day(node, `${balance('CLBD')}/n:Dt`),
      // Some banks open with the previous closing balance.
      opening: signed(this.#text(node, balance('PRCD')) ? 'PRCD' : 'OPBD'),
      closing: signed('CLBD'),
      movements: (await mapWithPauses(entries, (one) => this.#movements(one))).flat(),
    };
    const fault = this.faults.size === 0 && balanceFault(statement);
    if (fault) this.#object(fault.code, fault);
    return statement;
  }

  /** A batch is split when its details add up to it; otherwise it stays one movement, which names no order. */
  async #movements(entry: XmlNode): Promise<Movement[]> {
    const sign = this.#sign(entry, 'n:CdtDbtInd');
    const whole = {
      cents: sign * this.#cents(entry, 'n:Amt'),
      day: this.#day(entry, 'n:BookgDt'),
      endToEndId: null,
      references: [this.#text(entry, 'n:AcctSvcrRef'), this.#text(entry, 'n:NtryRef')].filter(Boolean),
    };
    const note = this.#wording(entry, 'n:AddtlNtryInf[1]');
    const details = this.all(entry, 'n:NtryDtls/n:TxDtls');
    const parts = await mapWithPauses(details, (one) => {
      const id = this.#text(one, 'n:Refs/n:EndToEndId');
      const endToEndId = endToEndIdOf(id);
      const own = centsOf(this.#text(one, '(n:Amt | n:AmtDtls/n:TxAmt/n:Amt)[@Ccy="EUR"]')) ?? 0n;
      const party = this.#text(one, `n:RltdPties/n:${sign < 0n ? 'Cdtr' : 'Dbtr'}//n:Nm`);
      return {
        cents: details.length === 1 ? whole.cents : sign * own,
        day: whole.day,
        endToEndId,
        references: [
          this.#text(one, 'n:Refs/n:AcctSvcrRef'),
          ...whole.references,
          endToEndId ? id : '',
        ].filter(Boolean),
        wording: [party, ...detailWordings.map((path) => this.#wording(one, path))],
      };
    });
    if (parts.length > 0 && sumCents(parts.map((one) => one.cents)) === whole.cents)
      return parts.map(({ wording, ...part }) => ({ ...part, label: joinLabel([...wording, note]) }));
    return [{ ...whole, label: joinLabel([note, ...parts.flatMap((one) => one.wording)]) }];
  }

  /** Every element at this path, up to the schema's longest text. French banks put `/LIB/` before each line of a label. */
  #wording(node: XmlNode, path: string): string {
    const texts = this.all(node, path).map((one) => one.content.trim().slice(0, 500).toWellFormed());
    return texts.join(' ').replaceAll('/LIB/', ' ');
  }

  #text(node: XmlNode, path: string): string {
    return (this.all(node, path)[0]?.content ?? '').trim().slice(0, 140).toWellFormed();
  }

  #required(node: XmlNode, path: string, shape: { test(text: string): boolean }): string {
    const text = this.#text(node, path);
    if (!shape.test(text)) this.#object('UNREADABLE', { text: path.replaceAll('n:', '') });
    return text;
  }

  #cents(node: XmlNode, path: string): Cents {
    const text = this.#required(node, path, euros);
    if (text && this.#text(node, `${path}/@Ccy`) !== 'EUR') this.#object('AMOUNT_CURRENCY', {});
    return centsOf(text) ?? 0n;
  }

  #sign(node: XmlNode, path: string): bigint {
    return this.#required(node, path, /^(CRDT|DBIT)$/) === 'DBIT' ? -1n : 1n;
  }

  #day(node: XmlNode, path: string): string {
    const test = (text: string) => /^[12]\d{3}-\d\d-\d\d/.test(text) && isPartialDate(text.slice(0, 10));
    return this.#required(node, path, { test }).slice(0, 10);
  }

  #object(code: CamtRefusal, particulars: Particulars): void {
    this.faults.set(`${code} ${particulars.text}`, { field: 'files', code, ...particulars });
  }
}

/** Where a transaction may say what it is for. */
const detailWordings = [
  'n:RmtInf/n:Ustrd',
  'n:RmtInf/n:Strd/n:RfrdDocInf/n:Nb | n:RmtInf/n:Strd/n:CdtrRefInf/n:Ref | n:RmtInf/n:Strd/n:AddtlRmtInf',
  'n:RtrInf/n:AddtlInf',
  'n:AddtlTxInf',
];

// The schema allows five decimals: beyond two they must be zeros, since nothing is rounded.
const euros = /^(?=\.?\d)0*(\d{0,13})(?:\.(\d{0,2})0*)?$/;

function centsOf(text: string): Cents | null {
  const read = euros.exec(text);
  return read && BigInt(`${read[1]}${(read[2] ?? '').padEnd(2, '0')}`);
}
