// How each type of field reads one value.
import { parseBoolean } from '../base/boolean.ts';
import { isEmail } from '../base/email.ts';
import { bareAddress, holdsSeveralAddresses } from '../base/pasted-address.ts';
import { ok, refuse } from '../base/result.ts';
import { plainWords, tidyValue } from '../base/text.ts';
import { momentOf } from '../dates/calendar.ts';
import { parseHour } from '../dates/parse-hour.ts';
import { faultOf, unknownChoices } from './faults.ts';
import type { FieldChoice, FieldOptions, Notation, Parser } from './field.ts';
import { basicParser, parser, readDay } from './parse-basic.ts';

/** With its offset, or as a day and an hour in the instance's time zone. It is kept to the minute. */
function readInstant(text: string, notation: Notation): string | null {
  const [, exactDay] =
    /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  if (exactDay)
    return readDay(exactDay, notation) && new Date(Math.floor(Date.parse(text) / 60_000) * 60_000).toJSON();
  const [, day = '', hour = ''] =
    /^(.+?)(?:T|,? (?:à |at )?)(\d{1,2} ?(?:[:h][\d :]*(?:[ap]m)?|[ap]m))$/i.exec(tidyValue(text)) ?? [];
  return momentOf(readDay(day, notation) ?? '', parseHour(hour) ?? '')?.toISOString() ?? null;
}

/** Also by the field's own names for them, such as « Payée » and « Non payée ». */
function readYesNo(text: string, choices: readonly FieldChoice[]): string | null {
  const yes = parseBoolean(text);
  if (yes !== null) return yes ? 'yes' : 'no';
  const isNamed = (name: string): boolean => name.toLowerCase() === text.toLowerCase();
  const names = ({ label, exportLabel = label }: FieldChoice): string[] => [
    label.fr,
    label.en,
    exportLabel.fr,
    exportLabel.en,
  ];
  return choices.find((one) => names(one).some(isNamed))?.code ?? null;
}

/** Gives the address in lower case. Several have their own message, under the code that programs know. */
export function emailParser(isValid: (address: string) => boolean = isEmail): Parser {
  return (text) => {
    const address = bareAddress(text).toLowerCase();
    if (isValid(address)) return ok(address);
    const { message } = faultOf(holdsSeveralAddresses(text) ? 'SEVERAL_ADDRESSES' : 'ADDRESS_INVALID');
    return refuse({ code: 'ADDRESS_INVALID', message });
  };
}

/** A choice by its name in either language, on pages or in files, otherwise by its code. Of two with the same name, the later one. */
export function choiceParser(
  choices: readonly FieldChoice[],
  simplify: (text: string) => string = plainWords,
): Parser {
  const wordsOf = (text: string): string => simplify(text) || text;
  const codes = new Map([
    ...choices.map(({ code }) => [wordsOf(code), code] as const),
    ...choices.flatMap(({ code, exportLabel }) =>
      exportLabel ? [exportLabel.en, exportLabel.fr].map((name) => [wordsOf(name), code] as const) : [],
    ),
    ...choices.map(({ code, label }) => [wordsOf(label.en), code] as const),
    ...choices.map(({ code, label }) => [wordsOf(label.fr), code] as const),
  ]);
  const exact = new Map(choices.map(({ code, label }) => [label.fr, code]));
  return (text) => {
    const code = exact.get(text) ?? codes.get(wordsOf(text));
    return code === undefined ? refuse(unknownChoices([text])) : ok(code);
  };
}

export function typeParser(options: FieldOptions, choices: readonly FieldChoice[]): Parser {
  switch (options.type) {
    case 'email':
      return emailParser();
    case 'hour':
      return parser(parseHour, 'HOUR_INVALID');
    case 'instant':
      return parser(readInstant, 'INSTANT_INVALID');
    case 'boolean':
      return parser((text) => readYesNo(text, choices), 'BOOLEAN_INVALID');
    case 'choice':
    case 'choices':
      return choiceParser(choices);
    default:
      return basicParser(options);
  }
}
