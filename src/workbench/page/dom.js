// Describes elements as plain objects, and updates the page in place, so that focus and a drag survive. Strings only ever become text.

/** @typedef {Record<string, any>} Props */
/** @typedef {{ tag: string, props: Props, children: View[] }} Element */
/** @typedef {Element | string} View */
/** @typedef {View | null | undefined | false | Children} Child */
/** @typedef {Child[]} Children */

const SVG_TAGS = ['svg', 'polygon', 'polyline', 'rect']
const VERBATIM_TAGS = ['pre', 'code', 'ins', 'del']

/** @type {WeakMap<Node, Element>} */
const rendered = new WeakMap()

/**
 * Describes an element. `selector` is a tag with classes, such as `p.small`. Of the props, `vars` are CSS variables, `key` tells
 * siblings apart, `mounted` is called once with the new element, and those that start with `on` are handlers.
 * @param {string} selector
 * @param {Props} props
 * @param {...Child} children
 * @returns {Element}
 */
export function h(selector, props = {}, ...children) {
  const [tag, ...classes] = selector.split('.')
  const all = [...classes, props.class].filter(Boolean).join(' ')
  const views = flatten(children).map((view) => (typeof view === 'string' && !VERBATIM_TAGS.includes(tag) ? unbreakable(view) : view))
  return { tag, props: { ...props, class: all || null }, children: views }
}

/**
 * Keeps a line from breaking inside a number such as `12 000` or `5 %`.
 * @param {string} text
 */
function unbreakable(text) {
  return text.replace(/(?<=\d) (?=\d{3}|%)/g, '\u00a0')
}

/**
 * Keeps an empty text in the place of an absent child, so that its siblings keep their positions.
 * @param {Children} children
 * @returns {View[]}
 */
function flatten(children) {
  return children.flatMap((child) => (Array.isArray(child) ? flatten(child) : [child || '']))
}

/**
 * Makes the children of a node match their description.
 * @param {Node} parent
 * @param {Children} children
 */
export function update(parent, children) {
  const views = flatten(children)
  views.forEach((view, at) => {
    const old = /** @type {ChildNode | undefined} */ (parent.childNodes[at])
    const node = old && fits(old, view) ? old : create(view)
    if (node !== old) parent.insertBefore(node, old ?? null)
    if (node !== old) old?.remove()
    if (typeof view !== 'string') patch(/** @type {HTMLElement} */ (node), view)
    else if (node.nodeValue !== view) node.nodeValue = view
  })
  while (parent.childNodes.length > views.length) parent.lastChild?.remove()
}

/**
 * @param {Node} node
 * @param {View} view
 */
function fits(node, view) {
  const old = rendered.get(node)
  return typeof view === 'string' ? node instanceof Text : old?.tag === view.tag && old.props.key === view.props.key
}

/** @param {View} view */
function create(view) {
  if (typeof view === 'string') return document.createTextNode(view)
  return SVG_TAGS.includes(view.tag) ? document.createElementNS('http://www.w3.org/2000/svg', view.tag) : document.createElement(view.tag)
}

/**
 * @param {HTMLElement} element
 * @param {Element} view
 */
function patch(element, view) {
  const old = rendered.get(element)?.props
  const { key: _key, mounted, vars, value, checked, ...attributes } = view.props
  rendered.set(element, view)
  for (const name of Object.keys({ ...old, ...attributes })) {
    const now = attributes[name]
    if (now === old?.[name] || ['key', 'mounted', 'vars', 'value', 'checked'].includes(name)) continue
    if (name.startsWith('on')) Reflect.set(element, name, now ?? null)
    else if (now == null || (now === false && !name.startsWith('aria-'))) element.removeAttribute(name)
    else element.setAttribute(name, String(now))
  }
  // The content security policy allows styles only through this interface.
  for (const name of Object.keys({ ...old?.vars, ...vars })) element.style.setProperty(`--${name}`, vars?.[name] ?? null)
  update(element, view.children)
  // What the user is typing stays until the described value changes.
  const input = /** @type {HTMLInputElement} */ (element)
  if (value !== undefined && (value !== old?.value || view.tag === 'select') && input.value !== String(value)) input.value = value
  if (value !== undefined && view.tag === 'option') input.value = value
  if (checked !== undefined) input.checked = checked
  if (!old) mounted?.(element)
}

/**
 * @param {string} label
 * @param {() => unknown} onclick
 * @param {Props} props
 */
export function button(label, onclick, props = {}) {
  return h('button', { type: 'button', onclick, ...props }, label)
}

/**
 * A button that looks like a link.
 * @param {string} label
 * @param {() => unknown} onclick
 * @param {Props} props
 */
export function link(label, onclick, props = {}) {
  return button(label, onclick, { class: 'link', ...props })
}

/**
 * Returns a handler that receives the value of an input.
 * @param {(value: string) => unknown} use
 * @returns {(event: Event) => unknown}
 */
export function withValue(use) {
  return (event) => use(/** @type {HTMLInputElement} */ (event.target).value)
}

/** Closing, unlike removing, gives the focus back to where it was. */
export function closeDialog() {
  document.querySelector('dialog')?.close()
}

export const SIDES = ['Baseline', 'Draft']

/**
 * The square of the baseline or the circle of the draft.
 * @param {number} side
 */
export function mark(side) {
  return h(`i.mark.s${side}`)
}
