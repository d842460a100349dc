export { programmeFileShape } from './core/file.rules.ts';
