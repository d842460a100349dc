-- The figure shown is chosen by the program, which also weighs company facts and their confidentiality.
drop view register.shown_figure;
