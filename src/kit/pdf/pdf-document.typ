// The layout of every PDF. It receives data only (sys.inputs.document, JSON): a text of the data is shown with `#text`
// values, never evaluated, so nothing a person wrote can act as markup.
#let data = json(bytes(sys.inputs.document))
#let at = data.at

#let ink = rgb("#12232b")
#let soft = rgb("#41545d")
#let line-colour = rgb("#cbd6d8")
#let wash = rgb(data.colours.wash)
#let signal = rgb(data.colours.accent)
#let stratum = rgb(data.colours.bar)
#let deep = rgb(data.colours.deep)
#let alert = rgb("#a8330f")
#let cover = data.at("cover", default: false)
#let sheets = data.at("sheets", default: none)
#let long-sheets = data.at("longSheets", default: false)
#let status = data.at("status", default: none)

#set document(
  title: data.title,
  date: datetime(year: at.at(0), month: at.at(1), day: at.at(2), hour: at.at(3), minute: at.at(4), second: at.at(5)),
)
// Except in a handout, only fonts that the compiler carries: the same document looks the same wherever it is made.
#set text(lang: data.lang, font: ("Libertinus Serif", ..data.at("hostFonts", default: ()), "DejaVu Sans Mono"), fallback: "hostFonts" in data, size: 10.5pt, fill: ink)
#set par(leading: 0.72em, spacing: 1.05em, justify: false)

#let letterhead = data.letterhead

#set page(
  paper: "a4",
  margin: (top: 2.3cm, bottom: if letterhead.footer == "" { 2.6cm } else { 3.2cm }, x: if long-sheets { 1.6cm } else { 2.4cm }),
  header-ascent: 32%,
  header: context if here().page() > 1 {
    // One line, cut where the page ends: a title has no length limit here.
    let running = align(right, box(height: 1em, clip: true, text(size: 8.5pt, fill: soft, data.running)))
    let name = box(height: 1em, clip: true, text(size: 8.5pt, weight: "bold", letterhead.name))
    if status == none {
      grid(columns: (1fr, 1fr), column-gutter: 1cm, align: horizon, name, running)
    } else {
      let stamp = box(height: 1em, text(size: 8.5pt, weight: "bold", tracking: 1pt, fill: alert, upper(status)))
      grid(columns: (1fr, auto, 1fr), column-gutter: 0.6cm, align: horizon, name, stamp, running)
    }
    v(-4pt)
    line(length: 100%, stroke: 0.6pt + line-colour)
  },
  footer: context {
    set text(size: 8.5pt, fill: soft)
    grid(
      columns: (1fr, auto), column-gutter: 1cm,
      (data.footer, letterhead.footer).filter(it => it != "").join("\n"),
      counter(page).display("1 / 1", both: true),
    )
  },
)

#show title: set text(size: 21pt, weight: "bold")
#show title: set par(leading: 0.5em)
#show title: set block(below: 0.7em)
#show heading: set par(leading: 0.5em)
#show heading: set block(sticky: true)
#show heading.where(level: 1): set text(size: 14.5pt)
#show heading.where(level: 1): set block(above: 1.9em, below: 0.9em)
#show heading.where(level: 2): set text(size: 12pt)
#show heading.where(level: 2): set block(above: 1.6em, below: 0.8em)
#show heading.where(level: 3): set text(size: 10.5pt, style: "italic")
#show heading.where(level: 3): set block(above: 1.4em, below: 0.7em)
#set list(indent: 4pt, body-indent: 7pt, spacing: 0.75em)
#set table(stroke: (_, y) => (bottom: 0.5pt + if y == 0 { soft } else { line-colour }), inset: (x: 5pt, y: 5pt))
#show table: set text(size: 9.5pt, hyphenate: true)
#show table: set par(leading: 0.6em)
#show table.cell.where(y: 0): set text(weight: "bold")
#show figure: set block(breakable: true)
#show figure.where(kind: table): set figure.caption(position: top)
#show figure.caption: it => block(sticky: true, width: 100%, align(left, text(size: 9.5pt, style: "italic", fill: soft, it.body)))
#set quote(block: true)
#show quote: set text(style: "italic")
#show quote: set pad(left: 0pt)
#show quote: set block(spacing: 0.6em)

#let label-width = 4.6cm
// A list of terms, so that a screen reader ties each value to its label; a short label keeps its own column.
#let facts(rows) = {
  set terms(hanging-indent: label-width, separator: none, spacing: 0.7em)
  show terms: set par(leading: 0.6em)
  set strong(delta: 0)
  terms(..rows.map(row => {
    let label = text(fill: soft, row.label)
    terms.item(
      context {
        // Only a short text is measured: laid out on one endless line, a long one takes seconds.
        if row.label.len() < 60 and measure(label).width < label-width - 8pt { box(width: label-width, label) } else { label; linebreak() }
      },
      row.value,
    )
  }))
}

#let paragraphs(body) = for each in body.split(regex("\n{2,}")) { par(text(each)) }

#let draw(it) = {
  if it.kind == "heading" { heading(level: it.level, it.text) }
  if it.kind == "paragraph" { if "sticky" in it { block(sticky: true, paragraphs(it.text)) } else { paragraphs(it.text) } }
  if it.kind == "muted" { set text(size: 9.5pt, fill: soft); paragraphs(it.text) }
  if it.kind == "figures" {
    let size = if it.items.len() > 2 and it.items.any(item => item.value.clusters().len() > 16) { 13pt } else { 18pt }
    let card(item) = grid.cell(breakable: false, fill: wash, stroke: (top: 2pt + stratum), inset: 10pt, {
      set par(leading: 0.45em, spacing: 0.7em)
      par(text(size: size, weight: "bold", fill: deep, item.value))
      par(text(size: 10pt, item.label))
      if item.note != "" { par(text(size: 8.5pt, fill: soft, item.note)) }
    })
    let columns = if it.items.len() == 4 { 2 } else { calc.min(3, it.items.len()) }
    block(above: 1.4em, below: 1.6em, grid(columns: (1fr,) * columns, gutter: 8pt, ..it.items.map(card)))
  }
  if it.kind == "list" { list(..it.items.map(item => text(item))) }
  if it.kind == "runs" {
    par(for run in it.runs {
      let piece = text(run.text)
      if run.bold { piece = strong(piece) }
      if run.italic { piece = emph(piece) }
      if run.link == none or run.text.trim() == "" { piece } else { link(run.link, underline(piece)) }
    })
  }
  if it.kind == "items" {
    let items = it.items.map(item => [#for each in item { draw(each) }])
    if it.start == none { list(..items) } else { enum(start: it.start, indent: 4pt, spacing: 0.75em, ..items) }
  }
  if it.kind == "signatures" {
    // A single signer signs on the right.
    let signers = if it.signers.len() < 2 { ("",) + it.signers } else { it.signers }
    block(breakable: false, above: 1.8em, width: 100%, {
      paragraphs(it.text)
      grid(
        columns: (1fr,) * calc.min(3, signers.len()), column-gutter: 0.6cm, align: center, inset: (top: 4pt, bottom: 1.9cm),
        ..signers.map(each => par(text(each))),
      )
    })
  }
  if it.kind == "facts" { block(breakable: "together" not in it, above: 1.2em, below: 1.4em, facts(it.rows)) }
  if it.kind == "quote" {
    block(
      inset: (left: 12pt, y: 2pt), stroke: (left: 2pt + stratum), above: 1.3em, below: 1.3em,
      {
        quote(it.text)
        if it.by != none { block(above: 0.6em, text(size: 9.5pt, fill: soft, "— " + it.by)) }
      },
    )
  }
  if it.kind == "note" {
    block(
      width: 100%, fill: wash, inset: 10pt, radius: 2pt, above: 1.3em, below: 1.3em,
      { set text(size: 9.5pt); paragraphs(it.text) },
    )
  }
  if it.kind == "hash" {
    // A value of several lines stays on one page, so that it can be copied whole.
    block(breakable: it.value.len() <= 90, above: 1.2em, below: 1.2em, {
      text(size: 9pt, fill: soft, it.label)
      linebreak()
      text(font: "DejaVu Sans Mono", size: 7.6pt, it.value)
    })
  }
  if it.kind == "qr" {
    block(breakable: false, grid(
      columns: (3.2cm, 1fr), column-gutter: 6pt, align: horizon,
      image(bytes(it.svg), format: "svg", width: 100%, alt: "QR code"),
      draw((..it, kind: "hash")),
    ))
  }
  if it.kind == "table" {
    let cells = table(
      columns: it.columns.map(part => if part == none { auto } else { part * 1fr }),
      align: (x, y) => if it.columns.at(x) == none { right + top } else { left + top },
      fill: (_, y) => if y == 0 { wash },
      table.header(..it.head.map(text)),
      ..it.rows.flatten().map(text),
    )
    block(
      above: 1.4em, below: 1.6em, width: 100%,
      figure(kind: table, supplement: none, numbering: none, caption: it.caption, align(left, cells)),
    )
  }
}

// The parts of a document's first page, which each sheet of a booklet has too.
#let one-page(body) = layout(size => {
  let whole = block(width: size.width, breakable: false, body)
  let ratio = calc.min(1, 0.995 * size.height / measure(whole).height)
  scale(ratio * 100%, origin: top + left, reflow: true, whole)
})
#let one-page-if-legible(body) = layout(size => {
  if 0.88 * measure(body, width: size.width).height <= size.height { one-page(body) } else { body }
})
#let tight(body) = {
  set text(size: 9.5pt)
  set par(leading: 0.5em)
  set list(spacing: 0.55em)
  set table(inset: (x: 4pt, y: 3pt))
  show table: set text(size: 8.5pt)
  show table: set par(leading: 0.45em)
  show heading.where(level: 3): set text(size: 9.5pt)
  show heading.where(level: 3): set block(above: 1em, below: 0.55em)
  body
}
#let subtitle-of(it) = if it.subtitle != none {
  block(below: 1.4em, text(size: 12pt, fill: soft, lang: it.at("subtitleLang", default: data.lang), it.subtitle))
}
#let with-logo(it, head) = if "logo" not in it { head } else {
  grid(columns: (2.2cm, 1fr), column-gutter: 0.6cm, pdf.artifact(image(bytes(it.logo), format: "svg", width: 100%)), head)
}
#let meta-of(it) = if it.meta.len() > 0 {
  block(
    width: 100%, inset: (y: 10pt), below: 1.6em,
    stroke: (top: 0.6pt + line-colour, bottom: 0.6pt + line-colour),
    facts(it.meta),
  )
}
#let picture-of(it) = if "picture" in it { image(bytes(it.picture.svg), format: "svg", width: 100%, alt: it.picture.alt) }

#show: body => if not data.at("onePage", default: false) { body } else { one-page(body) }
#let head = {
  title(data.title)
  subtitle-of(data)
}
#if letterhead.name != "" {
  let logo = letterhead.logo
  let cells = (
    {
      set par(leading: 0.5em, spacing: 0.7em)
      if letterhead.above != "" { par(text(size: 9.5pt, letterhead.above)) }
      par(text(size: 14pt, weight: "bold", letterhead.name))
    },
    block(width: if letterhead.details == "" { 0pt } else { 5cm }, align(right, par(leading: 0.5em, text(size: 8.5pt, fill: soft, letterhead.details)))),
  )
  if logo != none { cells.insert(0, pdf.artifact(image(bytes(logo.bytes), format: "png", width: logo.width * 1pt))) }
  block(
    width: 100%, inset: (bottom: 12pt), below: 2.2em, stroke: (bottom: 0.6pt + line-colour),
    grid(columns: if logo == none { (1fr, auto) } else { (auto, 1fr, auto) }, column-gutter: 0.5cm, align: horizon, ..cells),
  )
}
#show: body => if not cover or sheets != none { body } else {
  show heading: set text(fill: deep)
  show heading.where(level: 1): set text(size: 17pt)
  show heading.where(level: 1): it => block(
    width: 100%, above: 1.9em, below: 0.9em, sticky: true, inset: (bottom: 7pt), stroke: (bottom: 1pt + stratum), it,
  )
  show outline.entry: set block(above: 0.95em)
  body
}
#if cover {
  if sheets == none { v(2fr) }
  block(width: 100%, fill: deep, outset: (x: 2.4cm), inset: (y: if sheets == none { 2cm } else { 1.3cm }), {
    show title: set text(size: if data.title.len() > 90 { 22pt } else { 32pt }, fill: white)
    pdf.artifact(rect(width: 2cm, height: 4pt, fill: signal))
    v(8pt)
    title(data.title)
    if data.subtitle != none { block(above: 1.8em, text(size: 15pt, fill: wash, lang: data.at("subtitleLang", default: data.lang), data.subtitle)) }
  })
  v(if sheets == none { 1cm } else { 0.4cm })
  if status != none {
    block(stroke: 1pt + alert, inset: 8pt, below: 2em, text(weight: "bold", tracking: 1.5pt, fill: alert, upper(status)))
  }
  if data.meta.len() > 0 { facts(data.meta) }
  if sheets == none { v(3fr); pagebreak() }
} else if data.at("centered", default: false) {
  show title: set text(size: 17pt)
  align(center, head)
} else { with-logo(data, head) }
#if not cover { meta-of(data) }
#picture-of(data)
#if data.contents != none {
  show heading: set text(size: 12pt)
  outline(title: data.contents, depth: 1)
  if sheets != none and not long-sheets { v(1fr) }
}
#show: body => if long-sheets { tight(body) } else { body }
#for it in data.blocks { if "lang" in it { set text(lang: it.lang); draw(it) } else { draw(it) } }
#if sheets != none {
  show heading.where(level: 1): set text(size: if long-sheets { 17pt } else { 21pt }, fill: deep)
  show heading.where(level: 1): set block(above: 0pt, below: 0.7em)
  let fit = if long-sheets { one-page-if-legible } else { one-page }
  for sheet in sheets {
    pagebreak()
    fit({
      with-logo(sheet, { heading(level: 1, sheet.title); subtitle-of(sheet) })
      meta-of(sheet)
      picture-of(sheet)
      for it in sheet.blocks { draw(it) }
    })
  }
}
