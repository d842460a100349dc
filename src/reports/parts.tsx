export { reportWords } from './core/messages.ts';
